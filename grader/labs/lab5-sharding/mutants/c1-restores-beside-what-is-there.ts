import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import type { Holdings } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server that restores a snapshot also keeps shards that aren't in the snapshot.",
  killers: ['5b-deposed'],
  rule: 'replicas-agree',
});

class Mutant extends ShardGroup {
  override restore(data: Plain): void {
    const served = Object.entries(this.holdings).filter(([, { isFrozen }]) => !isFrozen);
    this.holdings = { ...(data as Holdings), ...Object.fromEntries(served) };
  }
}

export const start = startWithGroup(Mutant);
