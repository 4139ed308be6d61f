/** Given. The interface of a replica. You design its messages, disk format and tokens. */
import type { Env, Millis, NodeId, Plain } from '#harness';

/** Any string of at most MAX_TEXT characters, including '' and '__proto__'. */
export type Text = string;
/** A key has the same type for the whole run. */
export type Key = Text;

/**
 * A single write. Two writes with identical fields are still separate writes.
 *
 * A replica *has* a write once its reads reflect that write. A write that the replica has only
 * buffered for later does not count.
 */
export type Change =
  /** For a cart. A remove supersedes exactly those adds of `value` that its replica has. */
  | { readonly kind: 'add' | 'remove'; readonly key: Key; readonly value: Text }
  /** For a register. A put supersedes exactly those puts on `key` that its replica has. */
  | { readonly kind: 'put'; readonly key: Key; readonly value: Text }
  /** For a counter. `by` is an integer, and may be 0 or negative. */
  | { readonly kind: 'increment'; readonly key: Key; readonly by: number };

export type Query = { readonly type: 'cart' | 'register' | 'counter'; readonly key: Key };

/**
 * The result of a read. For a cart or register: the values of the adds or puts that aren't
 * superseded, without duplicates, in any order (initially []). For a counter: the sum of its
 * increments (initially 0).
 */
export type Found = readonly Text[] | number;

/**
 * Plain data of at most MAX_TOKEN bytes that a client gets with each answer and passes to its next
 * call, possibly at a different replica. One client's calls form a *session*. A new session passes
 * null, as does every call in parts A, B and D.
 *
 * A session has *seen* its own writes, and for each key it has read, the writes to that key that
 * the replica had then. A write's *causes* are the writes that its session had seen, plus their
 * causes. A replica answers a session only if it has all the seen writes and all of their causes.
 */
export type Token = Plain;

/**
 * The replica is missing a write that the session needs. The call has no effect, and the client
 * keeps its token. Never return this to a new session, to a session that only this replica has
 * answered, or for a token that all replicas have had SPREAD_TIME to catch up with.
 */
export type NotYet = 'not-yet';

export type ReadAnswer = { readonly found: Found; readonly token: Token } | NotYet;
export type WriteAnswer = { readonly token: Token } | NotYet;

/**
 * Both functions answer from the replica's own copy, and neither returns a promise. They may be
 * called as soon as the replica has started.
 *
 * A replica never loses a write that it has confirmed or shown, even in a crash. If it crashes
 * before answering a write, the write takes effect on all replicas or on none.
 */
export interface Replica {
  /** The grader also reads a key just before each put or remove, to see what it may supersede. */
  read(query: Query, token: Token): ReadAnswer;
  write(change: Change, token: Token): WriteAnswer;
}

export type ReplicaConfig = {
  /**
   * All 2 to 25 replicas, including this one. The order is the same everywhere and never changes.
   */
  readonly replicas: readonly NodeId[];
};

// oxlint-disable-next-line typescript/no-explicit-any -- the protocol and the cells are yours
export type Start = (env: Env<any, any>, config: ReplicaConfig) => Replica;

/**
 * The time limit for writes to spread, in ms. Replicas are *connected* if they are up and joined by
 * a path of at most four two-way links. After this much calm, during which other replicas and links
 * may stay down, a replica must have every write that a connected replica had at the start.
 */
export const SPREAD_TIME: Millis = 30_000;

/** The maximum size of a token, in bytes of JSON. */
export const MAX_TOKEN = 1000;

/** The maximum key or value length. Runs in parts A to C have up to 200 writes, mostly short. */
export const MAX_TEXT = 200;
