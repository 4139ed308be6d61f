import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller treats an `unknown` reply to a migration request as success.',
  killers: ['5b-deposed'],
  rule: 'installed-before-deleted',
});

class Mutant extends ShardController {
  protected override async ask(
    servers: readonly NodeId[],
    ...[method, args]: [method: never, args: never]
  ): Promise<never> {
    if (method === 'FreezeShard') return super.ask(servers, method, args) as Promise<never>;
    for (;;) {
      for (const server of servers) {
        const reply = await this.env.rpc.call(server, method, args, { timeout: 300 });
        const { status } = (reply ?? {}) as { status?: string };
        if (status === 'ok' || status === 'unknown') return { status: 'ok' } as never;
      }
      await this.env.sleep(20);
    }
  }
}

export const start = startWithController(Mutant);
