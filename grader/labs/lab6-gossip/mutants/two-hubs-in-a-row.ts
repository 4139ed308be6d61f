import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The hub forwards writes through a second hub.',
  killers: ['6e-fast'],
  rule: 'visible-soon',
});

class Mutant extends GossipReplica {
  protected override isOnRoute({ origin }: Write, peer: NodeId): boolean {
    const [first, second] = this.replicas;
    if (this.env.id === second) return peer !== this.replicas[origin];
    return this.env.id === first ? peer === second : peer === first && origin === this.me;
  }
}

export const start = startWithReplica(Mutant);
