import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import {
  ELECTION_TIMEOUT_MIN,
  HEARTBEAT_INTERVAL,
  type AppendEntriesArgs,
  type AppendEntriesReply,
  type RequestVoteArgs,
} from '../../../../../labs/lab3-raft/types.ts';
import type { Follower, Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../../solutions/lab3-raft/log.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../../solutions/lab3-raft/membership.ts';

const INTERVAL = 0.7 * HEARTBEAT_INTERVAL;

/** Sends extra heartbeats, each new entry on its own, and each new commit index right away. */
class EagerLeadership extends MembershipLeadership {
  override async sendHeartbeats(): Promise<void> {
    do {
      for (const peer of this.followers.keys()) this.sendTo(peer);
      await this.server.env.sleep(INTERVAL);
    } while (this.server.term === this.term);
  }

  override replicate(): void {
    const args = this.appendEntriesArgs(lastIndex(this.server.log));
    for (const [peer, follower] of this.followers)
      if (follower.pendingRequest !== undefined)
        this.server.env.spawn('pipeline', () => this.#pipeline(peer, follower, args));
    super.replicate();
  }

  /** A refusal may only mean that this request overtook an earlier one, so it changes nothing. */
  async #pipeline(peer: NodeId, follower: Follower, args: AppendEntriesArgs): Promise<void> {
    const reply = await this.server.env.rpc.call(peer, 'AppendEntries', args);
    if (reply && this.isStillLeading(reply.term) && reply.success)
      this.handleAppendReply(follower, args, reply);
  }

  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    super.handleAppendReply(follower, args, reply);
    if (args.leaderCommit === this.server.commitIndex) return;
    for (const [peer, one] of this.followers)
      if (one === follower && one.pendingRequest === undefined) this.sendTo(peer);
  }
}

/** As eager as the contract allows: short election timeouts, and a candidate that keeps asking. */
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
