import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector, Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica sends peers only its own writes, and never forwards those of other replicas.',
  killers: ['6a-chain', '6a-restart'],
  rule: 'spreads',
});

class Mutant extends GossipReplica {
  protected override findMissing(vector: Vector): readonly Write[] {
    return this.log.filter(
      ({ origin, number }) => origin === this.me && number > (vector[origin] ?? 0),
    );
  }
}

export const start = startWithReplica(Mutant);
