import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group's snapshot doesn't record which shards are frozen.",
  killers: ['5b-from-a-snapshot'],
  rule: 'no-lost-update',
});

class Mutant extends ShardGroup {
  override snapshot(): Plain {
    const held = Object.entries(this.holdings).filter(([, { state }]) => state !== null);
    return Object.fromEntries(held.map(([shard, one]) => [shard, { ...one, isFrozen: false }]));
  }
}

export const start = startWithGroup(Mutant);
