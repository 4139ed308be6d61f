import type { NodeId } from '#harness';
import type { InstallSnapshotArgs } from '../../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from '../../mutants/shared/start-with.ts';

/** Milliseconds to wait for a reply before resending a snapshot. */
const PATIENCE = 400;

/**
 * While a snapshot is in flight, the leader sends heartbeats instead of resending the snapshot.
 * Their `prevLogIndex` is the snapshot's last index.
 */
class Beating extends Leadership {
  readonly #given = new Map<NodeId, number>();

  protected override sendTo(peer: NodeId): void {
    const { env, log } = this.server;
    const { nextIndex } = this.followers.get(peer)?.progress ?? { nextIndex: 1 };
    const given = this.#given.get(peer) ?? -Infinity;
    if (!this.isTrimmed(nextIndex)) return super.sendTo(peer);
    if (env.now() - given < PATIENCE) {
      const beat = { ...this.appendEntriesArgs(log.lastIncludedIndex + 1), entries: [] };
      return env.spawn('heartbeat', async () => {
        const reply = await env.rpc.call(peer, 'AppendEntries', beat);
        if (reply) this.server.observeReplyTerm(reply.term);
      });
    }
    this.#given.set(peer, env.now());
    super.sendTo(peer);
  }

  protected override handleInstallReply(follower: Follower, args: InstallSnapshotArgs): void {
    for (const [peer, one] of this.followers) if (one === follower) this.#given.delete(peer);
    super.handleInstallReply(follower, args);
  }
}

export const start = startWithLeader(Beating);
