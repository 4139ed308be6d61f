import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector, Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica sends its entire log instead of only the writes that a peer is missing.',
  killers: ['6d-few-bytes'],
  rule: 'within-budget',
});

class Mutant extends GossipReplica {
  protected override findMissing(_vector: Vector): readonly Write[] {
    return this.log;
  }
}

export const start = startWithReplica(Mutant);
