/** The solution, with any of its jobs moved to a loop that wakes up on a timer. */
import type { Millis } from '#harness';
import { startWith, type Start } from '../../../../labs/lab3-raft/node.ts';
import {
  ELECTION_TIMEOUT_MAX,
  type CreateRaft,
  type Snapshot,
} from '../../../../labs/lab3-raft/types.ts';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../solutions/lab3-raft/membership.ts';

/** The period of each job's loop. A job without one is done immediately, as in the solution. */
export type Pace = {
  /** Advancing a leader's `commitIndex`. */
  readonly commit?: Millis;
  /** Passing committed entries and snapshots to the service. */
  readonly apply?: Millis;
  /** Checking the election deadline. */
  readonly election?: Millis;
  /** Counting a candidate's votes. */
  readonly votes?: Millis;
  /** Sending new entries, which also go out with every heartbeat. */
  readonly send?: Millis;
  /** Step E2: checking whether a successor has caught up. */
  readonly transfer?: Millis;
  /** Step E3: checking whether a read is confirmed. */
  readonly read?: Millis;
};

class PacedLeadership extends MembershipLeadership {
  readonly #pace: Pace;
  #hasNewEntries = false;
  #isOver = false;

  constructor(server: MembershipServer, pace: Pace) {
    super(server);
    this.#pace = pace;
    this.#poll(pace.commit, () => super.advanceCommitIndex());
    this.#poll(pace.transfer, () => super.sendTimeoutNowIfReady());
    this.#poll(pace.send, () => this.#sendNewEntries());
  }

  #poll(period: Millis | undefined, work: () => void): void {
    if (!period) return;
    const { env } = this.server;
    env.spawn('poll as leader', async () => {
      for (await env.sleep(period); !this.#isOver; await env.sleep(period)) work();
    });
  }

  override end(): void {
    super.end();
    this.#isOver = true;
  }

  override replicate(): void {
    if (this.#pace.send) this.#hasNewEntries = true;
    else super.replicate();
  }

  #sendNewEntries(): void {
    if (this.#hasNewEntries) super.replicate();
    this.#hasNewEntries = false;
  }

  protected override advanceCommitIndex(): void {
    if (!this.#pace.commit) super.advanceCommitIndex();
  }

  protected override sendTimeoutNowIfReady(): void {
    if (!this.#pace.transfer) super.sendTimeoutNowIfReady();
  }

  override async confirmLeadership(): Promise<boolean> {
    const { read } = this.#pace;
    if (!read) return super.confirmLeadership();
    const round: { isConfirmed?: boolean } = {};
    void super.confirmLeadership().then((isConfirmed) => (round.isConfirmed = isConfirmed));
    const { env } = this.server;
    const giveUpAt = env.now() + ELECTION_TIMEOUT_MAX - read;
    while (round.isConfirmed === undefined && env.now() < giveUpAt) await env.sleep(read);
    return round.isConfirmed ?? false;
  }
}

class PacedServer extends MembershipServer {
  protected readonly pace: Pace;
  /** Passes the newest snapshot to the service, if it is still waiting for that. */
  readonly #restore: () => void;

  constructor(pace: Pace, ...[env, servers, machine, options]: Parameters<CreateRaft>) {
    const waiting: Snapshot[] = [];
    const deferring = {
      apply: machine.apply.bind(machine),
      restore: (snapshot: Snapshot) => void waiting.splice(0, 1, snapshot),
    };
    super(env, servers, pace.apply ? deferring : machine, options);
    this.pace = pace;
    this.#restore = () => waiting.splice(0).forEach((snapshot) => machine.restore(snapshot));
  }

  override start(): this {
    this.#poll(this.pace.votes, () => super.countVotes());
    this.#poll(this.pace.apply, () => {
      this.#restore();
      super.applyCommitted();
    });
    return super.start();
  }

  #poll(period: Millis | undefined, work: () => void): void {
    if (!period) return;
    this.env.spawn('poll', async () => {
      for (;;) await this.env.sleep(period).then(work);
    });
  }

  protected override async runElectionTimer(): Promise<void> {
    if (!this.pace.election) return super.runElectionTimer();
    this.#poll(this.pace.election, () => {
      if (!this.leadership && this.env.now() >= this.electionDeadline) this.startElection();
    });
  }

  protected override countVotes(): void {
    if (!this.pace.votes) super.countVotes();
  }

  protected override applyCommitted(): void {
    if (!this.pace.apply) super.applyCommitted();
  }

  protected override becomeLeader(
    leadership: Leadership = new PacedLeadership(this, this.pace),
  ): Leadership {
    return super.becomeLeader(leadership);
  }
}

export const startWithPace = (pace: Pace): Start =>
  startWith({ createRaft: (...args) => new PacedServer(pace, ...args).start() });
