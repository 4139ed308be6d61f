import type { Millis, NodeId } from '#harness';
import type {
  CreateRaft,
  RequestVoteArgs,
  RequestVoteReply,
  Term,
  TimeoutNowArgs,
  TimeoutNowReply,
} from '../../../../../labs/lab3-raft/types.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { append } from '../../../../../solutions/lab3-raft/log.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../../solutions/lab3-raft/membership.ts';

const MIN_TIMEOUT: Millis = 150;

/**
 * Combines the paper's election timeouts (§5.2), leader stickiness (§6) and no-op (§8) with a
 * pre-vote before every election (dissertation §9.6).
 */
export class FourDesignsServer extends MembershipServer {
  /** The term of the latest election triggered by TimeoutNow. */
  #transferTerm: Term = 0;

  constructor(...[env, servers, machine, options]: Parameters<CreateRaft>) {
    super(env, servers, machine, { ...options, preVote: true });
  }

  protected override resetElectionTimer(): void {
    this.electionDeadline = this.env.now() + MIN_TIMEOUT * (1 + this.env.random());
  }

  /** Appends a no-op. nextIndex is initialized beforehand, so the first heartbeat carries it. */
  protected override becomeLeader(
    leadership: Leadership = new MembershipLeadership(this),
  ): Leadership {
    this.log = append(this.log, [{ term: this.currentTerm, command: null }]);
    this.persist();
    return super.becomeLeader(leadership);
  }

  protected override hasRecentLeader(): boolean {
    return this.role === 'leader' || this.env.now() - this.lastHeartbeatAt < MIN_TIMEOUT;
  }

  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    if (args.isTransfer || !this.hasRecentLeader()) return super.onRequestVote(args);
    return { term: this.currentTerm, voteGranted: false };
  }

  protected override onTimeoutNow(args: TimeoutNowArgs): TimeoutNowReply {
    this.#transferTerm = args.term + 1;
    return super.onTimeoutNow(args);
  }

  protected override requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    const isTransfer = args.term === this.#transferTerm;
    return super.requestVote(peer, isTransfer ? { ...args, isTransfer } : args);
  }
}
