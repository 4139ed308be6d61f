/** The state that all loops and handlers share, as in the `Raft` struct of a Go solution. */
import type { Millis, NodeId } from '#harness';
import type {
  Entry,
  Index,
  LogCell,
  RaftEnv,
  Snapshot,
  Term,
} from '../../../../../labs/lab3-raft/types.ts';

export class State {
  readonly env: RaftEnv;
  readonly peers: readonly NodeId[];
  readonly majority: number;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  currentTerm: Term;
  votedFor: NodeId | null;
  log: LogCell;
  electionDeadline: Millis = 0;
  commitIndex: Index;
  lastApplied: Index = 0;
  /** A snapshot that the applier has yet to pass to the service. */
  pendingSnapshot: Snapshot | undefined;
  nextIndex = new Map<NodeId, Index>();
  matchIndex = new Map<NodeId, Index>();

  constructor(env: RaftEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.peers = servers.filter((id) => id !== env.id);
    this.majority = Math.floor(servers.length / 2) + 1;
    this.currentTerm = env.disk.load('currentTerm') ?? 0;
    this.votedFor = env.disk.load('votedFor') ?? null;
    this.log = env.disk.load('log') ?? { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };
    this.pendingSnapshot = env.disk.load('snapshot');
    this.commitIndex = this.log.lastIncludedIndex;
    this.resetElectionTimer();
  }

  get lastIndex(): Index {
    return this.log.lastIncludedIndex + this.log.entries.length;
  }

  get lastTerm(): Term {
    return this.log.entries.at(-1)?.term ?? this.log.lastIncludedTerm;
  }

  entryAt(index: Index): Entry | undefined {
    return this.log.entries[index - this.log.lastIncludedIndex - 1];
  }

  termAt(index: Index): Term | undefined {
    const { lastIncludedIndex, lastIncludedTerm } = this.log;
    return index === lastIncludedIndex ? lastIncludedTerm : this.entryAt(index)?.term;
  }

  entriesAfter(index: Index): Entry[] {
    return this.log.entries.slice(index - this.log.lastIncludedIndex);
  }

  /** Replaces everything after `index` with `entries`. */
  saveEntries(index: Index, entries: readonly Entry[]): void {
    const kept = this.log.entries.slice(0, index - this.log.lastIncludedIndex);
    this.env.disk.save({ log: { ...this.log, entries: [...kept, ...entries] } });
    this.log = this.env.disk.load('log') ?? this.log;
  }

  /** Saves a snapshot together with the entries that follow it, so that the two always fit. */
  saveSnapshot(snapshot: Snapshot): void {
    const { lastIncludedIndex, lastIncludedTerm } = snapshot;
    const isPrefix = this.termAt(lastIncludedIndex) === lastIncludedTerm;
    const entries = isPrefix ? this.entriesAfter(lastIncludedIndex) : [];
    this.log = { lastIncludedIndex, lastIncludedTerm, entries };
    this.env.disk.save({ snapshot, log: this.log });
  }

  saveVote(currentTerm: Term, votedFor: NodeId | null): void {
    if (currentTerm === this.currentTerm && votedFor === this.votedFor) return;
    this.currentTerm = currentTerm;
    this.votedFor = votedFor;
    this.env.disk.save({ currentTerm, votedFor });
  }

  resetElectionTimer(): void {
    this.electionDeadline = this.env.now() + 300 + 300 * this.env.random();
  }

  observeTerm(term: Term): void {
    if (term <= this.currentTerm) return;
    if (this.role === 'leader') this.resetElectionTimer();
    this.role = 'follower';
    this.saveVote(term, null);
  }

  isStill(role: State['role'], term: Term): boolean {
    return this.role === role && this.currentTerm === term;
  }
}
