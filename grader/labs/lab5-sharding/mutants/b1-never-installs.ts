import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group replies unknown to every install, and never serves the shard.',
  killers: ['5b-static'],
  rule: 'store-recovers',
});

class Mutant extends ShardGroup {
  protected override applyStep(): Plain {
    return { status: 'unknown' };
  }
}

export const start = startWithGroup(Mutant);
