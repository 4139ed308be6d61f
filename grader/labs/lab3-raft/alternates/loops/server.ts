import type { NodeId, Plain } from '#harness';
import {
  ELECTION_TIMEOUT_MAX,
  ELECTION_TIMEOUT_MIN,
  type Command,
  type Index,
  type Proposed,
  type RaftCells,
  type RaftEnv,
  type Snapshot,
  type StateMachine,
  type Term,
} from '../../../../../labs/lab3-raft/types.ts';
import { Bell } from './bell.ts';
import { Log } from './log.ts';

export type Role = 'follower' | 'candidate' | 'leader';

/** The state shared by all loops and handlers. Only `persist` writes to disk. */
export class Server {
  readonly env: RaftEnv;
  readonly peers: readonly NodeId[];
  readonly machine: StateMachine;
  readonly majority: number;

  role: Role = 'follower';
  term: Term;
  votedFor: NodeId | null;
  log: Log;
  snapshot: Snapshot | undefined;
  commitIndex: Index;
  lastApplied: Index = 0;
  /** The election deadline. */
  patience = 0;

  /** Signaled when the role changes. */
  readonly turned = new Bell();
  /** Signaled when there are new entries to send. */
  readonly news = new Bell();
  /** Signaled when there are new entries to apply. */
  readonly committed = new Bell();

  #unsaved: Partial<RaftCells> = {};

  constructor(env: RaftEnv, servers: readonly NodeId[], machine: StateMachine) {
    this.env = env;
    this.machine = machine;
    this.peers = servers.filter((id) => id !== env.id);
    this.majority = Math.floor(servers.length / 2) + 1;
    this.term = env.disk.load('currentTerm') ?? 0;
    this.votedFor = env.disk.load('votedFor') ?? null;
    this.snapshot = env.disk.load('snapshot');
    this.log = Log.recovered(env.disk.load('log'), this.snapshot);
    this.commitIndex = this.log.base;
    this.wait();
  }

  /** Resets the election timer with a new random timeout (§5.2). */
  wait(): void {
    const span = ELECTION_TIMEOUT_MAX - ELECTION_TIMEOUT_MIN;
    this.patience = this.env.now() + ELECTION_TIMEOUT_MIN + this.env.random() * span;
  }

  turn(role: Role): void {
    if (this.role === role) return;
    // A leader's election timer isn't running, so restart it when stepping down.
    if (this.role === 'leader') this.wait();
    this.role = role;
    this.turned.ring();
  }

  leads(term: Term): boolean {
    return this.role === 'leader' && this.term === term;
  }

  /** §5.1: on seeing a newer term, adopts it and becomes a follower. */
  hear(term: Term): void {
    if (term <= this.term) return;
    this.enter(term, null);
    this.turn('follower');
  }

  enter(term: Term, votedFor: NodeId | null): void {
    if (term !== this.term) this.#unsaved.currentTerm = term;
    if (votedFor !== this.votedFor) this.#unsaved.votedFor = votedFor;
    this.term = term;
    this.votedFor = votedFor;
  }

  become(log: Log): void {
    if (log === this.log) return;
    this.log = log;
    this.#unsaved.log = log.cell;
  }

  /** Stores a snapshot and discards the entries that it covers. */
  keep(snapshot: Snapshot): void {
    this.snapshot = snapshot;
    this.#unsaved.snapshot = snapshot;
    this.become(this.log.behind(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm));
  }

  /** Saves all pending changes atomically. Handlers call this before replying. */
  persist(): void {
    const cells = this.#unsaved;
    if (Object.keys(cells).length === 0) return;
    this.#unsaved = {};
    this.env.disk.save(cells);
    // Loaded values are frozen, so the next save doesn't need to copy them.
    if (cells.log) this.log = new Log(this.env.disk.load('log'));
    if (cells.snapshot) this.snapshot = this.env.disk.load('snapshot');
  }

  commit(index: Index): void {
    if (index <= this.commitIndex) return;
    this.commitIndex = index;
    this.committed.ring();
  }

  propose(command: Command): Proposed | undefined {
    if (this.role !== 'leader') return undefined;
    this.become(this.log.with({ term: this.term, command }));
    this.persist();
    this.news.ring();
    return { index: this.log.last, term: this.term };
  }

  compact(index: Index, data: Plain): void {
    const term = this.log.termAt(index);
    if (index <= this.log.base || term === undefined) return;
    this.keep({ lastIncludedIndex: index, lastIncludedTerm: term, data });
    this.persist();
  }
}
