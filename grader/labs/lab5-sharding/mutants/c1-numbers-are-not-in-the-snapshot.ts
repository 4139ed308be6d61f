import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group's snapshot omits the configuration numbers of deleted shards.",
  killers: ['5c-old-snapshot'],
  rule: 'no-lost-update',
});

class Mutant extends ShardGroup {
  override snapshot(): Plain {
    return Object.fromEntries(
      Object.entries(this.holdings).filter(([, { state }]) => state !== null),
    );
  }
}

export const start = startWithGroup(Mutant);
