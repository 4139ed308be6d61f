import { defineMutant } from '#kit/mutant';
import type { Move } from '../../../../solutions/lab5-sharding/balance.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A shard whose old owner has left the map is treated as a new, empty shard.',
  killers: ['5b-first-move'],
  rule: 'installs-what-was-frozen',
});

class Mutant extends ShardController {
  protected override moveShard(move: Move): Promise<void> {
    const { previous, newest } = this.configs;
    return super.moveShard({
      ...move,
      from: newest.groups[previous.shards[move.shard] ?? ''] ?? null,
    });
  }
}

export const start = startWithController(Mutant);
