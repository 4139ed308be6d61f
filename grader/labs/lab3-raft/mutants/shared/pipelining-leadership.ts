import type { NodeId } from '#harness';
import type { Index } from '../../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../../solutions/lab3-raft/log.ts';

/**
 * B2: "You may send each new entry immediately in a request that starts with that entry."
 * Heartbeats start at nextIndex, and a rejection causes a retry only if it lowers nextIndex.
 */
export class PipeliningLeadership extends Leadership {
  override replicate(): void {
    for (const [peer, follower] of this.followers)
      this.sendFrom(peer, follower, lastIndex(this.server.log));
    this.advanceCommitIndex();
  }

  protected override sendTo(peer: NodeId): void {
    const follower = this.followers.get(peer);
    if (follower) this.sendFrom(peer, follower, follower.progress.nextIndex);
  }

  protected sendFrom(peer: NodeId, follower: Follower, from: Index): void {
    if (this.isTrimmed(from)) return super.sendTo(peer);
    const { env } = this.server;
    const args = this.appendEntriesArgs(from);
    env.spawn('AppendEntries', async () => {
      const reply = await env.rpc.call(peer, 'AppendEntries', args);
      if (!reply || !this.isStillLeading(reply.term)) return;
      const { nextIndex } = follower.progress;
      this.handleAppendReply(follower, args, reply);
      if (follower.progress.nextIndex < nextIndex) this.sendTo(peer);
    });
  }
}
