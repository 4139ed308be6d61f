import type { NodeId } from '#harness';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../../solutions/lab6-gossip/merge.ts';

/**
 * Pushes its whole log in one datagram to a random peer, four times per second. It drops a write
 * that arrives before its causes, instead of buffering it.
 */
export class WholeStateReplica extends GossipReplica {
  protected override async repair(): Promise<void> {
    for (;;) {
      await this.env.sleep(250);
      const peer = this.peers[Math.floor(this.env.random() * this.peers.length)] as NodeId;
      this.send(peer, { kind: 'writes', writes: this.log });
    }
  }

  protected override accept(writes: readonly Write[]): void {
    super.accept(writes);
    this.heldBack.clear();
  }
}
