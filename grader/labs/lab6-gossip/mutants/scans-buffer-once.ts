import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "After applying a buffered write, a replica doesn't recheck the ones that it skipped.",
  killers: ['6a-chain'],
  rule: 'spreads',
});

class Mutant extends GossipReplica {
  protected override appendReadyWrites(): void {
    for (const [id, write] of this.heldBack) {
      if (!this.isReady(write)) continue;
      this.heldBack.delete(id);
      this.append(write);
    }
  }
}

export const start = startWithReplica(Mutant);
