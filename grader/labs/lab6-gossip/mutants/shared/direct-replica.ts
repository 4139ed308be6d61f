import type { Millis, NodeId } from '#harness';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../../solutions/lab6-gossip/merge.ts';

/** Sends each local write directly to every peer at once. Correct, but uses many messages. */
export class DirectReplica extends GossipReplica {
  protected override readonly batchDelay: Millis = 0;

  protected override isOnRoute({ origin }: Write, _peer: NodeId): boolean {
    return origin === this.me;
  }
}
