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
import {
  raftDecisions,
  type Decisions,
} from '../../../../../solutions/lab3-raft/raft-decisions.ts';

const REPLY_WAIT: Millis = 120;
/** A new server may be down, and a permitted change must still be accepted within 1.5 seconds. */
const CATCH_UP_WAIT: Millis = 1000;

export class PatientLeadership extends MembershipLeadership {
  /** The servers that are catching up before they join, and when each began to. */
  readonly #learners = new Map<NodeId, Millis>();

  /** E4: "The leader may also refuse temporarily, for example until a new server has caught up." */
  admit(server: NodeId): boolean {
    const { env, commitIndex } = this.server;
    const since = this.#learners.get(server) ?? env.now();
    this.#learners.set(server, since);
    if (!this.followers.has(server)) this.addFollower(server);
    const hasCaughtUp = (this.followers.get(server)?.progress.matchIndex ?? 0) >= commitIndex;
    if (!hasCaughtUp && env.now() - since < CATCH_UP_WAIT) return false;
    this.#learners.delete(server);
    return true;
  }

  override replicate(): void {
    const before = [...this.followers];
    super.replicate();
    if (!this.isStillLeading(this.term)) return;
    for (const [id, follower] of before)
      if (this.#learners.has(id)) this.followers.set(id, follower);
  }

  /** B2: "If you keep only one request in flight per follower", you may wait "up to 120 ms". */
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

  /** E2: "It may give up sooner if `TimeoutNow` goes unanswered for a heartbeat interval." */
  protected override sendTimeoutNowIfReady(): void {
    const { env } = this.server;
    const { successor, term } = this;
    if (successor === undefined || !this.hasCaughtUp(successor)) return;
    env.spawn('TimeoutNow', async () => {
      const args = { term, leaderId: env.id };
      if (!(await env.rpc.call(successor, 'TimeoutNow', args, { timeout: HEARTBEAT_INTERVAL })))
        this.successor = undefined;
    });
  }
}

/**
 * D1: "the leader tries `prevLogIndex = lastIncludedIndex` first", so a follower's hint may point
 * into its own snapshot.
 */
const decisions: Decisions = {
  ...raftDecisions,
  conflictHint(log, prevLogIndex) {
    const hint = raftDecisions.conflictHint(log, prevLogIndex);
    const startsLog = hint.conflictIndex === log.lastIncludedIndex + 1;
    return startsLog && hint.conflictTerm !== undefined ? { ...hint, conflictIndex: 1 } : hint;
  },
  rewindProgress(log, progress, prevLogIndex, hint) {
    const after = raftDecisions.rewindProgress(log, progress, prevLogIndex, hint);
    const first = log.lastIncludedIndex + 1;
    const skipsFirst = after.nextIndex < first && first < progress.nextIndex;
    return skipsFirst ? { ...after, nextIndex: first } : after;
  },
};

export const withSilence = (Base: typeof MembershipServer): typeof MembershipServer =>
  class extends Base {
    override readonly decisions = decisions;
    declare protected leadership: PatientLeadership | undefined;
    #transferTerm: Term = 0;
    /** When the election timeout ends that began with the last message from a leader. */
    #stickyUntil: Millis = 0;

    /**
     * Leader stickiness without a pre-vote: a server may ignore RequestVote "for one election
     * timeout after it last heard from a leader", and "either refuses the vote or doesn't reply".
     */
    override start(): this {
      const { rpc } = this.env;
      const isSticky = (): boolean => this.role === 'leader' || this.env.now() < this.#stickyUntil;
      rpc.handle('RequestVote', (args) =>
        args.isTransfer || !isSticky() ? this.onRequestVote(args) : new Promise(() => {}),
      );
      rpc.handle('AppendEntries', (args) => this.onAppendEntries(args));
      rpc.handle('InstallSnapshot', (args) => this.onInstallSnapshot(args));
      rpc.handle('PreVote', (args) => this.onPreVote(args));
      rpc.handle('TimeoutNow', (args) => this.onTimeoutNow(args));
      this.resetElectionTimer();
      this.env.spawn('election timer', () => this.runElectionTimer());
      return this;
    }

    protected override recognizeLeader(term: Term): boolean {
      const isCurrent = super.recognizeLeader(term);
      if (isCurrent) this.#stickyUntil = this.electionDeadline;
      return isCurrent;
    }

    protected override mayChange(servers: readonly NodeId[]): boolean {
      if (!super.mayChange(servers)) return false;
      const added = servers.find((id) => id !== this.env.id && !this.peers.includes(id));
      return added === undefined || this.leadership?.admit(added) === true;
    }

    /** E1: "Granting a pre-vote may reset the election timer". */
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

    protected override becomeLeader(
      leadership: Leadership = new PatientLeadership(this),
    ): Leadership {
      return super.becomeLeader(leadership);
    }
  };

const SilentServer = withSilence(MembershipServer);

export const start = startWith({ createRaft: (...args) => new SilentServer(...args).start() });
