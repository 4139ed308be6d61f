/** Given. The lab's operations, messages and exports. */
import type { Env, Millis, NodeId, Plain } from '#harness';
import type { CreateRaft, Index, RaftCells, RaftProtocol } from '#lab3';

// ---- Operations ----

/**
 * 1 to 64 ASCII characters. Any string except '__proto__', which isn't allowed as a field in plain
 * data. 'constructor' is an ordinary key.
 */
export type Key = string;
/**
 * One operation writes up to 256 ASCII characters, and appends can grow a value to 1,000. null
 * means that the key has no value. '' is a valid value.
 */
export type Value = string | null;
export type Operation =
  | { op: 'get'; key: Key }
  /** Writing null removes the key. */
  | { op: 'put'; key: Key; value: Value }
  /** A key with no value is treated as ''. */
  | { op: 'append'; key: Key; value: string }
  /** Compare and set: writes `value` if the key holds `expected`. */
  | { op: 'cas'; key: Key; expected: Value; value: Value };
/** The result of every operation is the key's previous value. */
export type Answer = Value;

// ---- Messages, based on Ongaro's dissertation, §6.3. You may add fields. ----

/** A client ID of up to 64 characters, and the call's sequence number, starting at 1. */
export type Session = { clientId: string; sequenceNum: number };
/** A request without a session is executed every time it is received. */
export type ClientRequestArgs = { operation: Operation; session?: Session };
export type ClientRequestReply =
  | { status: 'ok'; answer: Answer }
  /** This server has not executed this request, and never will. */
  | { status: 'not-leader' }
  /** The operation may have been executed, or may still be. */
  | { status: 'unknown' }
  /** C3. The session was evicted, and no server will execute its requests from now on. */
  | { status: 'session-expired' };
export type RegisterClientReply =
  | { status: 'ok'; clientId: string }
  | { status: 'not-leader' }
  | { status: 'unknown' };

export interface KvProtocol {
  /** A2. */
  ClientRequest(args: ClientRequestArgs): ClientRequestReply;
  /** C3. Returns a client ID that no other client ever gets. Before C3, a clerk picks its own. */
  RegisterClient(args: {}): RegisterClientReply;
  /** D2. Sent between servers. Returns the leader's read index, or null if there is none. */
  ReadIndex(args: {}): { index: Index | null };
}

/** A server persists only Raft's log and snapshot. It has no other cells (keys on disk). */
export type ServerEnv = Env<KvProtocol & RaftProtocol, RaftCells>;
/** A clerk has no disk, so it loses all of its state in a crash. */
export type ClerkEnv = Env<KvProtocol>;

// ---- What the lab exports. ----

/** A1. The operations as a pure function. You choose how to represent the state. */
export type Store = {
  readonly empty: Plain;
  execute(state: Plain, operation: Operation): { state: Plain; answer: Answer };
};

/** A deterministic state machine. Only commands from the log change its state. */
export interface Machine {
  /**
   * Executes a committed command and returns its result. `index` is that of the log entry, so if a
   * replica batches commands, several calls in a row have the same index.
   */
  apply(index: Index, command: Plain): Plain;
  /** C1. Returns the entire state. Called only between log entries, never within a batch. */
  snapshot(): Plain;
  /** C1. Replaces the state with a snapshot's data. */
  restore(data: Plain): void;
}

export type Submitted =
  | { status: 'applied'; result: Plain }
  | { status: 'not-leader' }
  | { status: 'unknown' };

/** A2. Replicates a state machine with Raft. Lab 5 reuses it for other state machines. */
export interface Replica {
  /** Proposes a command, and resolves with the state machine's result once it is applied. */
  submit(command: Plain): Promise<Submitted>;
  /** D1. Returns the result of `raft.readIndex()`. */
  readIndex?(): Promise<Index | undefined>;
  /** D1. Resolves when the machine has applied the entry at `index`, or restored it. */
  waitUntilApplied?(index: Index): Promise<void>;
  /** D3. The index of the last entry that the state machine has applied. */
  readonly lastApplied?: Index;
}
export type CreateReplica = (
  env: ServerEnv,
  servers: readonly NodeId[],
  createRaft: CreateRaft,
  machine: Machine,
) => Replica;

/** The store's data and sessions as one value. You choose the representation. */
export type KvState = Plain;
/** B3. Pure functions: they return a new state and never modify their arguments. */
export type Kv = {
  readonly empty: KvState;
  /** Executes a request, unless its session shows that it has been executed. */
  answerRequest(
    state: KvState,
    request: ClientRequestArgs,
  ): { state: KvState; reply: ClientRequestReply };
  /** C3. Opens a session. */
  openSession(state: KvState, clientId: string): KvState;
  read(state: KvState, key: Key): Value;
};

export interface Server {
  /** Reads this server's local copy, which may be stale, without contacting other servers. */
  peek(key: Key): Value;
}
export type CreateServer = (
  env: ServerEnv,
  servers: readonly NodeId[],
  createRaft: CreateRaft,
) => Server;

export type CallOptions = {
  /** The time limit for the call. Defaults to DEADLINE. */
  readonly within?: Millis;
  /**
   * D3. Any server may answer, even without a majority. The result may miss other clerks' latest
   * writes, but it reflects everything that this clerk has written or read before.
   */
  readonly read?: 'session';
};
/** A call never reports failure: after a timeout, the operation may still take effect. */
export type Outcome = { status: 'ok'; answer: Answer } | { status: 'unknown' };
export interface Clerk {
  /** Executes one operation. Never rejects. Callers wait for each call before making the next. */
  call(operation: Operation, options?: CallOptions): Promise<Outcome>;
}
/** A clerk may have several RPCs pending at once, even before a call or after it has returned. */
export type CreateClerk = (env: ClerkEnv, servers: readonly NodeId[]) => Clerk;

export const DEADLINE: Millis = 10_000;
/**
 * C1. The maximum number of applied entries in the on-disk log. More are allowed if their JSON is
 * no longer than that of the latest snapshot's `data`.
 */
export const MAX_LOG = 60;
/** C3. A server keeps at least this many sessions (the most recently used), up to twice as many. */
export const MAX_SESSIONS = 20;
