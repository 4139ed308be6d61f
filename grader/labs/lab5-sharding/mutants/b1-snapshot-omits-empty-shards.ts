import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group's snapshot omits the shards that no client has used yet.",
  killers: ['5b-from-a-snapshot'],
  rule: 'store-recovers',
});

class Mutant extends ShardGroup {
  override snapshot(): Plain {
    return Object.fromEntries(
      Object.entries(this.holdings).filter(([, { state }]) => state !== this.store.empty),
    );
  }
}

export const start = startWithGroup(Mutant);
