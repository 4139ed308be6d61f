import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica reapplies the latest write from a peer if it receives a duplicate.',
  killers: ['6b-count-down'],
  rule: 'counts-once',
});

class Mutant extends GossipReplica {
  protected override isNew({ origin, number }: Write): boolean {
    return number >= this.countOf(origin);
  }
}

export const start = startWithReplica(Mutant);
