import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import type { Index } from '../../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';

/**
 * Pipelines as step B2 describes: each new entry is sent immediately, in a request that starts with
 * it. Heartbeats start at nextIndex, and a rejection causes a retry only if it lowers nextIndex.
 */
class PipeliningLeadership extends Leadership {
  override replicate(): void {
    for (const [peer, follower] of this.followers)
      this.#send(peer, follower, lastIndex(this.server.log));
    this.advanceCommitIndex();
  }

  protected override sendTo(peer: NodeId): void {
    const follower = this.followers.get(peer);
    if (follower) this.#send(peer, follower, follower.progress.nextIndex);
  }

  #send(peer: NodeId, follower: Follower, from: Index): void {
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

class PipeliningServer extends RaftServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new PipeliningLeadership(this));
  }
}

export const start = startWith({
  createRaft: (env, servers, machine) => new PipeliningServer(env, servers, machine).start(),
});
