import { defineMutant } from '#kit/mutant';
import type { Move } from '../../../../solutions/lab5-sharding/balance.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A controller sends one delete, to the group's first server, and ignores the reply.",
  killers: ['5b-deletes'],
  rule: 'deletes-in-time',
});

class Mutant extends ShardController {
  protected override async moveShard(move: Move): Promise<void> {
    const { shard, num, from, to } = move;
    if (!from) return super.moveShard(move);
    const frozen = await this.ask(from, 'FreezeShard', { shard, num });
    if (frozen?.state && (await this.ask(to, 'InstallShard', { shard, num, state: frozen.state })))
      await this.env.rpc.call(from[0] ?? '', 'DeleteShard', { shard, num }, { timeout: 300 });
  }
}

export const start = startWithController(Mutant);
