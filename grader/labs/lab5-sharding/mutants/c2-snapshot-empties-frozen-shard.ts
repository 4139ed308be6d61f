import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group's snapshot omits the data of a frozen shard.",
  killers: ['5c-all-restart'],
  rule: 'no-lost-update',
});

class Mutant extends ShardGroup {
  override snapshot(): Plain {
    const kept = Object.entries(this.holdings).map(
      ([shard, held]) =>
        [shard, held.isFrozen && held.state ? { ...held, state: this.store.empty } : held] as const,
    );
    return Object.fromEntries(kept);
  }
}

export const start = startWithGroup(Mutant);
