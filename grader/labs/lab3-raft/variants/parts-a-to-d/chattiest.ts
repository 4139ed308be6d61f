import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import {
  ELECTION_TIMEOUT_MIN,
  HEARTBEAT_INTERVAL,
  type Index,
  type RequestVoteArgs,
} from '../../../../../labs/lab3-raft/types.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../../solutions/lab3-raft/log.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../../solutions/lab3-raft/membership.ts';

const INTERVAL = 0.7 * HEARTBEAT_INTERVAL;

/**
 * Sends heartbeats more often than necessary, sends each new entry in its own request, and
 * announces each new commit index immediately.
 */
class EagerLeadership extends MembershipLeadership {
  override async sendHeartbeats(): Promise<void> {
    do {
      for (const peer of this.followers.keys()) this.sendTo(peer);
      await this.server.env.sleep(INTERVAL);
    } while (this.server.term === this.term);
  }

  override replicate(): void {
    for (const [peer, { pendingRequest }] of this.followers)
      if (pendingRequest !== undefined) this.#push(peer, lastIndex(this.server.log));
    super.replicate();
  }

  protected override advanceCommitIndex(): void {
    const before = this.server.commitIndex;
    super.advanceCommitIndex();
    if (this.server.commitIndex === before) return;
    for (const peer of this.followers.keys()) this.#push(peer, lastIndex(this.server.log) + 1);
  }

  /** Pipelines a request. Ignores a rejection, since the request may have overtaken others. */
  #push(peer: NodeId, from: Index): void {
    const { env } = this.server;
    const args = this.appendEntriesArgs(from);
    env.spawn('push', async () => {
      const reply = await env.rpc.call(peer, 'AppendEntries', args);
      const follower = this.followers.get(peer);
      if (reply && this.isStillLeading(reply.term) && reply.success && follower)
        this.handleAppendReply(follower, args, reply);
    });
  }
}

/** An eager server that uses election timeouts of 250 to 400 ms, and resends vote requests. */
class ChattiestServer extends MembershipServer {
  protected override resetElectionTimer(): void {
    this.electionDeadline = this.env.now() + ELECTION_TIMEOUT_MIN + 150 * this.env.random();
  }

  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    while (this.votes?.has(peer) === false && this.currentTerm === args.term) {
      this.env.spawn('RequestVote', () => super.requestVote(peer, args));
      await this.env.sleep(HEARTBEAT_INTERVAL);
    }
  }

  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new EagerLeadership(this));
  }
}

export const start = startWith({ createRaft: (...args) => new ChattiestServer(...args).start() });
