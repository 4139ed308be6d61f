/** Pipelines in batches, uses pre-vote alone, and takes the first way of step D1. */
import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { MAX_ENTRIES, type Index } from '../../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../../solutions/lab3-raft/challenges.ts';
import type { Follower, Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex, findTermRange } from '../../../../../solutions/lab3-raft/log.ts';
import {
  raftDecisions,
  type Decisions,
} from '../../../../../solutions/lab3-raft/raft-decisions.ts';
import { PipeliningLeadership } from '../../mutants/shared/pipelining-leadership.ts';

/**
 * C3's hint: "don't resend entries that are in flight to a follower until the next heartbeat. If
 * several commands are proposed at the same instant, send them in one message."
 */
class BatchingLeadership extends PipeliningLeadership {
  /** The last entry of the latest request to each follower. */
  readonly #sent = new Map<NodeId, Index>();

  override replicate(): void {
    const { env } = this.server;
    env.spawn('new entries', async () => {
      await env.sleep(0);
      if (!this.isStillLeading(this.term)) return;
      for (const [peer, follower] of this.followers) {
        const from = Math.max(follower.progress.nextIndex, (this.#sent.get(peer) ?? 0) + 1);
        if (from <= lastIndex(this.server.log)) this.sendFrom(peer, follower, from);
      }
    });
  }

  protected override sendFrom(peer: NodeId, follower: Follower, from: Index): void {
    const last = lastIndex(this.server.log);
    this.#sent.set(peer, this.isTrimmed(from) ? last : Math.min(last, from - 1 + MAX_ENTRIES));
    super.sendFrom(peer, follower, from);
  }
}

class PreVotingServer extends ChallengeServer {
  /**
   * D1: it is enough that "the follower's conflict hint never points into its own snapshot". This
   * leader resumes at its last entry of the conflicting term, instead of after that entry.
   */
  override readonly decisions: Decisions = {
    ...raftDecisions,
    rewindProgress(log, progress, prevLogIndex, { conflictTerm, conflictIndex = prevLogIndex }) {
      const last = conflictTerm === undefined ? undefined : findTermRange(log, conflictTerm)?.last;
      const hint = { conflictIndex: last ?? conflictIndex };
      return raftDecisions.rewindProgress(log, progress, prevLogIndex, hint);
    },
  };

  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new BatchingLeadership(this));
  }
}

/** Optional designs: "You may run a pre-vote before every election". */
export const start = startWith({
  createRaft(env, servers, machine) {
    const server = new PreVotingServer(env, servers, machine, { preVote: true }).start();
    // The server inherits `readIndex`, which its leadership can't serve, so don't offer it.
    return {
      status: () => server.status(),
      propose: (command) => server.propose(command),
      snapshot: (index, data) => server.snapshot(index, data),
    };
  },
});
