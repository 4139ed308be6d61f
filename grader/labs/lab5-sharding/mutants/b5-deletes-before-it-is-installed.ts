import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import type { Move } from '../../../../solutions/lab5-sharding/balance.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller deletes a shard from the old owner before the new owner has installed it.',
  killers: ['5b-deletes'],
  rule: 'installed-before-deleted',
});

class Mutant extends ShardController {
  protected override async moveShard(move: Move): Promise<void> {
    const { shard, num, from, to } = move;
    if (!from) return super.moveShard(move);
    const frozen = await this.ask(from, 'FreezeShard', { shard, num });
    await this.ask(from, 'DeleteShard', { shard, num });
    if (frozen?.state) await this.ask(to, 'InstallShard', { shard, num, state: frozen.state });
  }
}

export const start = startWithController(Mutant);
