/**
 * The API through which a program reaches the outside world. It is the only source of time,
 * randomness, networking and storage, so the same code runs in the simulator and on a real network.
 */

/** Servers are n1, n2, … and clients are c1, c2, …, unless a lab uses other names ("bank"). */
export type NodeId = string;

/** A time in milliseconds, possibly fractional. In the simulator, this is virtual time. */
export type Millis = number;

/** JSON-like data, the only kind that can be sent or saved. */
export type Plain =
  | null
  | boolean
  | number
  | string
  | readonly Plain[]
  | { readonly [key: string]: Plain };

/** The maximum size of a datagram, in bytes of JSON. This is UDP's limit over IPv4 (RFC 768). */
export const MAX_DATAGRAM = 65_507;

/** The maximum size of an RPC's arguments, and of its reply, in bytes of JSON (16 MB). */
export const MAX_RPC = 16_000_000;

/** An interface with one method per RPC, such as `interface Raft { RequestVote(args: A): R }`. */
// oxlint-disable-next-line typescript/no-explicit-any -- must accept any argument type
export type Protocol<P> = { [M in keyof P]: (args: any) => unknown };
export type Method<P> = keyof P & string;
export type Args<P extends Protocol<P>, M extends keyof P> = Parameters<P[M]>[0];
export type Reply<P extends Protocol<P>, M extends keyof P> = Awaited<ReturnType<P[M]>>;

export interface Env<P extends Protocol<P> = {}, D extends object = {}> {
  /** This node's ID. It stays the same after a restart. */
  readonly id: NodeId;
  /**
   * Returns the time on this node's local clock. The clock never goes backward while the node is
   * running, but it may reset on a restart, and can't be compared with a different node's clock.
   */
  now(): Millis;
  /**
   * Resolves after `ms` milliseconds on this node's clock; a negative value counts as 0. A sleep
   * can't be canceled, so recheck your state when it ends. If the node crashes, the promise never
   * resolves.
   */
  sleep(ms: Millis): Promise<void>;
  /** Returns a random number in [0, 1). The same seed produces the same sequence. */
  random(): number;
  /** Starts a background task. If the task throws, the run fails. */
  spawn(name: string, task: () => Promise<void>): void;
  /** Adds a line to the run's timeline, for debugging. It has no effect on the run. */
  trace(event: string, details?: object): void;
  /**
   * Keeps this node's CPU busy for `ms` milliseconds, or longer on a slow node. (In the simulator,
   * ordinary computation takes no time.) The node's other events wait until the code after the
   * `await` has run. To let them run between two calls to `work`, add `await env.sleep(0)`.
   */
  work(ms: Millis): Promise<void>;
  /** Sends and receives unreliable datagrams. */
  readonly net: Net;
  /** Remote procedure calls, for Lab 2 and later. In Lab 1 you implement your own. */
  readonly rpc: Rpc<P>;
  /** Persistent storage: the only state that survives a crash. */
  readonly disk: Disk<D>;
}

export interface Net {
  /**
   * Sends one datagram and returns immediately. The datagram may be lost, duplicated or reordered,
   * and the sender isn't notified, even if the node `to` doesn't exist. Throws if the message isn't
   * plain data or is larger than MAX_DATAGRAM.
   */
  send(to: NodeId, message: Plain): void;
  /**
   * Registers a receiver, which stays registered until the node crashes. Every incoming datagram,
   * except `env.rpc` traffic, is passed to all receivers in the order they were registered. If
   * there is no receiver, the datagram is dropped. The message is read-only, so copy it before you
   * change it. `from` is the claimed sender, which may be forged. If a receiver throws, the run
   * fails.
   */
  receive(receiver: (message: unknown, from: NodeId) => void): void;
}

export interface Rpc<P extends Protocol<P>> {
  /**
   * Sends one request, without retrying. Resolves with the reply, or with `undefined` if no reply
   * arrives within `timeout` (7,000 ms by default). After a timeout, the request may have been
   * executed once, several times or not at all. Throws if the arguments are larger than MAX_RPC.
   *
   * A request or reply that is larger than a datagram takes time to transmit (125 MB per second,
   * unless the scenario sets a different rate) and delays later messages on the same link. It is
   * lost if either node crashes during the transfer.
   */
  call<M extends Method<P>>(
    to: NodeId,
    method: M,
    args: Args<P, M>,
    options?: { timeout?: Millis },
  ): Promise<Reply<P, M> | undefined>;
  /**
   * Sets the handler for a method. Requests for a method with no handler are dropped. The run fails
   * if a handler throws or its reply is larger than MAX_RPC. If a handler returns nothing, `call`
   * resolves with `undefined`, just as it does after a timeout, so return `true` if the caller
   * needs to know that the request arrived.
   */
  handle<M extends Method<P>>(
    method: M,
    handler: (args: Args<P, M>, from: NodeId) => Reply<P, M> | Promise<Reply<P, M>>,
  ): void;
}

export interface Disk<D extends object> {
  /**
   * Returns the latest value saved in a cell (a key on the disk), or `undefined` if there is none.
   * The value is read-only, so build a new one to change it. Saving parts of a loaded value again
   * costs almost nothing, so after you save a growing log, keep working with what `load` returns.
   */
  load<K extends keyof D & string>(cell: K): D[K] | undefined;
  /**
   * Saves the given cells atomically: after a crash, either all of them were written or none. A
   * value of `undefined` deletes a cell. `save` returns immediately, but nothing the node does
   * afterward is visible until the cells are durable. That takes 1 ms, or longer for large changes
   * (200 MB per second, unless the scenario sets a different rate). A simulated node is blocked
   * during that time; with a real disk, the node keeps running and only its output is held back.
   */
  save(cells: { [K in keyof D]?: D[K] | undefined }): void;
}
