import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller treats a migration request that times out as successful.',
  killers: ['5b-one-group-is-down'],
  rule: 'installed-before-deleted',
});

class Mutant extends ShardController {
  protected override async ask(
    servers: readonly NodeId[],
    ...step: [method: never, args: never]
  ): Promise<never> {
    const reply = await this.env.rpc.call(servers[0] ?? '', ...step, { timeout: 300 });
    return (reply ?? { status: 'ok', state: null }) as never;
  }
}

export const start = startWithController(Mutant);
