import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica always runs anti-entropy with the same peer.',
  killers: ['6a-both-sides', '6a-chain'],
  rule: 'spreads',
});

class Mutant extends GossipReplica {
  protected override choosePeer(_turn: number): NodeId {
    return this.peers[this.me % this.peers.length] as NodeId;
  }
}

export const start = startWithReplica(Mutant);
