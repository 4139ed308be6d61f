import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'If a delete times out, a controller keeps sending it to the same server.',
  killers: ['5c-swarm-of-three'],
  rule: 'changes-succeed',
});

class Mutant extends ShardController {
  protected override async ask(to: readonly string[], method: never, args: never): Promise<never> {
    if (to.length === 1 || method !== 'DeleteShard')
      return super.ask(to, method, args) as Promise<never>;
    for (let i = 0; ; await this.env.sleep(10)) {
      const reply = await this.env.rpc.call(to[i % to.length] ?? '', 'DeleteShard', args, {
        timeout: 300,
      });
      if (reply?.status === 'ok') return reply as never;
      if (reply) i++;
    }
  }
}

export const start = startWithController(Mutant);
