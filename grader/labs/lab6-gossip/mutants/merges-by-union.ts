import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A remove takes effect only on its own replica, and the other replicas keep the item.',
  killers: ['6b-stays-removed'],
  rule: 'removed-stays-removed',
});

class Mutant extends GossipReplica {
  protected override append(write: Write): void {
    const isForeignRemove = write.change.kind === 'remove' && write.origin !== this.me;
    super.append(isForeignRemove ? { ...write, ends: [] } : write);
  }
}

export const start = startWithReplica(Mutant);
