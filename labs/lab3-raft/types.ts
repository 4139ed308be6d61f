/** Given. The lab's messages, persistent state and interfaces, named as in Figure 2. */
import type { Env, Millis, NodeId, Plain } from '#harness';

/** Increases with every election; 0 before the first election. */
export type Term = number;
/** A position in the log. The first entry has index 1; 0 means "before the first entry". */
export type Index = number;
/** A client's command, up to 4 KB. Raft treats it as opaque. */
export type Command = Plain;
/** A log entry. Its index isn't stored, but follows from its position in the log. */
export type Entry = { term: Term; command: Command };
/** E4. The command of an entry that changes the membership. Used only if `membership` is set. */
export type Configuration = { servers: readonly NodeId[] };

// ---- RPCs, from Figures 2 and 13 of the extended Raft paper. The grader inspects them all. ----

export type RequestVoteArgs = {
  term: Term;
  candidateId: NodeId;
  lastLogIndex: Index;
  lastLogTerm: Term;
  /** E2, only with leader stickiness: TimeoutNow started this election, so don't ignore it. */
  isTransfer?: boolean;
};
export type RequestVoteReply = { term: Term; voteGranted: boolean };

export type AppendEntriesArgs = {
  term: Term;
  leaderId: NodeId;
  prevLogIndex: Index;
  prevLogTerm: Term;
  /** At most MAX_ENTRIES entries. May be empty in a heartbeat. */
  entries: readonly Entry[];
  leaderCommit: Index;
};
export type AppendEntriesReply = {
  term: Term;
  success: boolean;
  /** B4. Optional hint for fast backtracking (end of §5.3): the term of the conflicting entry. */
  conflictTerm?: Term;
  /**
   * B4. Optional hint: the index to retry from. You decide exactly what the two hints mean. Each
   * may be any integer, such as -1 for "none".
   */
  conflictIndex?: Index;
};

/** Part D. A snapshot is sent in one message, so there are no `offset` and `done` fields. */
export type InstallSnapshotArgs = {
  term: Term;
  leaderId: NodeId;
  lastIncludedIndex: Index;
  lastIncludedTerm: Term;
  data: Plain;
  /** E4. See `Snapshot.servers`. */
  servers?: readonly NodeId[];
};
export type InstallSnapshotReply = { term: Term };

/** Part E. */
export type TimeoutNowArgs = { term: Term; leaderId: NodeId };
export type TimeoutNowReply = { term: Term };

export interface RaftProtocol {
  RequestVote(args: RequestVoteArgs): RequestVoteReply;
  AppendEntries(args: AppendEntriesArgs): AppendEntriesReply;
  /** Part D. */
  InstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply;
  /** E1. Asks whether the receiver would grant a vote. Changes no state (dissertation §9.6). */
  PreVote(args: RequestVoteArgs): RequestVoteReply;
  /** E2. Tells the leader's successor to start an election immediately (dissertation §3.10). */
  TimeoutNow(args: TimeoutNowArgs): TimeoutNowReply;
}

// ---- Persistent state ----

/** The entries after the snapshot: entries[0] has the index lastIncludedIndex + 1. */
export type LogCell = {
  lastIncludedIndex: Index;
  lastIncludedTerm: Term;
  entries: readonly Entry[];
};
/** The service's state after the entry at lastIncludedIndex; up to 32 KB. */
export type Snapshot = {
  lastIncludedIndex: Index;
  lastIncludedTerm: Term;
  data: Plain;
  /** E4. The cluster's members as of lastIncludedIndex. */
  servers?: readonly NodeId[];
};

export interface RaftCells {
  currentTerm: Term;
  votedFor: NodeId | null;
  log: LogCell;
  /** Part D. */
  snapshot: Snapshot;
}

export type RaftEnv = Env<RaftProtocol, RaftCells>;

// ---- The interface that you implement ----

export type Proposed = { index: Index; term: Term };

export interface Raft {
  /**
   * B2. On a leader, appends the command to the log and immediately returns its index and term. The
   * command isn't committed yet, and may never be. On any other server, returns undefined.
   */
  propose(command: Command): Proposed | undefined;
  /** A2. This server's own view: a deposed leader may still report `isLeader: true`. */
  status(): { term: Term; isLeader: boolean };
  /**
   * Part D. Tells Raft that `data` is the service's state after the entry at `index`, so the
   * entries up to that index can be discarded. May be called from within `apply`. Does nothing
   * unless `index` is greater than that of the last snapshot.
   */
  snapshot(index: Index, data: Plain): void;
  /**
   * E2. Starts transferring leadership to `to`, and returns immediately. The leader accepts no
   * proposals until the transfer succeeds or times out after ELECTION_TIMEOUT_MAX.
   */
  transferLeadership?(to: NodeId): void;
  /**
   * E3. Returns an index that covers everything committed anywhere before this call, so the service
   * can serve a read once it has applied that index. Returns undefined within ELECTION_TIMEOUT_MAX
   * if this server can't confirm that it leads or hasn't committed in its term. Writes nothing.
   */
  readIndex?(): Promise<Index | undefined>;
  /**
   * E4. Appends the configuration `{ servers }` and immediately returns its index and term, or
   * appends nothing and returns undefined. A change is permitted if this server is the leader, it
   * has committed an entry in its own term, its newest configuration is committed, and the change
   * adds or removes exactly one server. The leader may refuse a permitted change temporarily, for
   * example until a new server has caught up.
   */
  changeServers?(servers: readonly NodeId[]): Proposed | undefined;
}

/** B3. The service that runs on top of Raft. It is empty after every start or restart. */
export interface StateMachine {
  /** Executes the next committed entry. Call it once per index, in order, after each (re)start. */
  apply(index: Index, command: Command): void;
  /** Part D. Replaces the service's state with a snapshot. Never restore an earlier state. */
  restore(snapshot: Snapshot): void;
}

/** Part E. */
export type RaftOptions = {
  /** E1. Run a pre-vote before each election. If this isn't set, pre-vote is optional. */
  readonly preVote?: boolean;
  /** E4. Entries may be configurations. If this isn't set, don't inspect commands. */
  readonly membership?: boolean;
};

export type CreateRaft = (
  env: RaftEnv,
  /**
   * All servers in the cluster, including this one. With `membership`, this is the initial
   * configuration, which is the same on every server and might not include this server.
   */
  servers: readonly NodeId[],
  machine: StateMachine,
  options: RaftOptions,
) => Raft;

/** A leader sends a heartbeat at least this often, in ms. */
export const HEARTBEAT_INTERVAL: Millis = 50;
/** The recommended range for the random election timeout, in ms. */
export const ELECTION_TIMEOUT_MIN: Millis = 250;
export const ELECTION_TIMEOUT_MAX: Millis = 500;
/** B2. The maximum number of entries in one AppendEntries. */
export const MAX_ENTRIES = 100;
