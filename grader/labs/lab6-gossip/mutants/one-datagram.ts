import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica puts all the writes that a peer is missing into a single datagram.',
  killers: ['6d-catch-up'],
  rule: 'no-throw',
});

class Mutant extends GossipReplica {
  protected override sendWrites(to: NodeId, writes: readonly Write[]): void {
    if (writes.length > 0) this.send(to, { kind: 'writes', writes });
  }
}

export const start = startWithReplica(Mutant);
