/** Makes the choices that the assignment allows and no other correct program makes. */
import type { Millis, NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import {
  HEARTBEAT_INTERVAL,
  type RequestVoteArgs,
  type RequestVoteReply,
  type Term,
  type TimeoutNowArgs,
  type TimeoutNowReply,
} from '../../../../../labs/lab3-raft/types.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../../solutions/lab3-raft/membership.ts';

const REPLY_WAIT: Millis = 120;

class PatientLeadership extends MembershipLeadership {
  /** Keeps one request in flight per follower, and waits 120 ms for its reply. */
  protected override sendTo(peer: NodeId): void {
    const { env } = this.server;
    const follower = this.followers.get(peer);
    if (!follower || follower.pendingRequest !== undefined) return;
    super.sendTo(peer);
    const request = this.requests;
    env.spawn('retry', async () => {
      await env.sleep(REPLY_WAIT);
      if (follower.pendingRequest !== request) return;
      follower.pendingRequest = undefined;
      this.sendTo(peer);
    });
  }

  /** Abandons a transfer if TimeoutNow goes unanswered for a heartbeat interval. */
  protected override askSuccessor(): void {
    const { env } = this.server;
    const { successor, term } = this;
    if (successor === undefined || !this.mayStand(successor)) return;
    env.spawn('TimeoutNow', async () => {
      const args = { term, leaderId: env.id };
      if (!(await env.rpc.call(successor, 'TimeoutNow', args, { timeout: HEARTBEAT_INTERVAL })))
        this.successor = undefined;
    });
  }
}

class SilentServer extends MembershipServer {
  #transferTerm: Term = 0;

  /** Leader stickiness without a pre-vote, and without replying to the ignored request. */
  override start(): this {
    const { rpc } = this.env;
    rpc.handle('RequestVote', (args) =>
      args.isTransfer || !this.hasRecentLeader() ? this.onRequestVote(args) : new Promise(() => {}),
    );
    rpc.handle('AppendEntries', (args) => this.onAppendEntries(args));
    rpc.handle('InstallSnapshot', (args) => this.onInstallSnapshot(args));
    rpc.handle('PreVote', (args) => this.onPreVote(args));
    rpc.handle('TimeoutNow', (args) => this.onTimeoutNow(args));
    this.resetElectionTimer();
    this.env.spawn('election timer', () => this.watchForSilence());
    return this;
  }

  /** Granting a pre-vote resets the election timer. */
  protected override onPreVote(args: RequestVoteArgs): RequestVoteReply {
    const reply = super.onPreVote(args);
    if (reply.voteGranted) this.resetElectionTimer();
    return reply;
  }

  protected override onTimeoutNow(args: TimeoutNowArgs): TimeoutNowReply {
    this.#transferTerm = args.term + 1;
    return super.onTimeoutNow(args);
  }

  protected override requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    const isTransfer = args.term === this.#transferTerm;
    return super.requestVote(peer, isTransfer ? { ...args, isTransfer } : args);
  }

  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new PatientLeadership(this));
  }
}

export const start = startWith({ createRaft: (...args) => new SilentServer(...args).start() });
