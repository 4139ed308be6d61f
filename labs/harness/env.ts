/**
 * Everything that a program can learn from the outside world, and do to it. It has no other clock,
 * random numbers, network or files, so it runs in a simulator as it does on a real network.
 */

/** Servers are n1, n2, …, and clients c1, c2, …, unless a lab uses other names ("bank"). */
export type NodeId = string;

/** Milliseconds, fractions allowed. Virtual in the simulator. */
export type Millis = number;

/** Plain data: only this can be sent or saved. */
export type Plain =
  | null
  | boolean
  | number
  | string
  | readonly Plain[]
  | { readonly [key: string]: Plain };

/** The largest datagram, in bytes of JSON: what UDP over IPv4 can carry (RFC 768). */
export const MAX_DATAGRAM = 65_507;

/** The largest arguments of a remote call, and the largest reply, in bytes of JSON: 16 MB. */
export const MAX_RPC = 16_000_000;

/** A protocol is an interface of functions: `interface Raft { RequestVote(args: A): R }`. */
// oxlint-disable-next-line typescript/no-explicit-any -- a bound on all methods, whatever they take
export type Protocol<P> = { [M in keyof P]: (args: any) => unknown };
export type Method<P> = keyof P & string;
export type Args<P extends Protocol<P>, M extends keyof P> = Parameters<P[M]>[0];
export type Reply<P extends Protocol<P>, M extends keyof P> = Awaited<ReturnType<P[M]>>;

export interface Env<P extends Protocol<P> = {}, D extends object = {}> {
  /** The name of this node. It stays the same after a restart. */
  readonly id: NodeId;
  /**
   * The time on this node's own clock. It never goes back during one life of the node, and cannot
   * be compared with the time on another node.
   */
  now(): Millis;
  /**
   * Resolves after so many milliseconds, by this node's clock. A sleep cannot be cancelled: after
   * it, check again whether there is still something to do. If the node crashes, it never resolves.
   * A negative time counts as 0.
   */
  sleep(ms: Millis): Promise<void>;
  /** A random number from 0 up to, but not including, 1. The same seed gives the same numbers. */
  random(): number;
  /** Starts a task in the background. If the task throws, that is a bug, and the run fails. */
  spawn(name: string, task: () => Promise<void>): void;
  /** Writes a line into the trace. It changes nothing else. */
  trace(event: string, details?: object): void;
  /**
   * Keeps this node's processor busy for so long, and longer if the node is slow. In the simulator,
   * computing takes no time by itself. Other events of the node wait until the program has taken
   * its next step; to let them run between two pieces of work, add `await env.sleep(0)`.
   */
  work(ms: Millis): Promise<void>;
  /** Datagrams. */
  readonly net: Net;
  /** Remote procedure calls, from Lab 2 on: in Lab 1 you write your own. */
  readonly rpc: Rpc<P>;
  /** The only thing that survives a crash. */
  readonly disk: Disk<D>;
}

export interface Net {
  /**
   * Hands one datagram to the network, and returns immediately. The datagram may arrive once, more
   * than once or never, and after others that were sent later. The sender is not told which, not
   * even if no node has the name `to`. A message that is not plain data, or is larger than
   * MAX_DATAGRAM, is a bug: `send` throws.
   */
  send(to: NodeId, message: Plain): void;
  /**
   * Adds a receiver, which stays until the node crashes. Every receiver is given every datagram
   * that arrives, except those of `env.rpc`, in the order in which the receivers were added;
   * without a receiver, datagrams are lost. The message is frozen: to change it, build a new value.
   * `from` is the sender that the datagram names, which may be forged. If a receiver throws, that
   * is a bug, and the run fails.
   */
  receive(receiver: (message: unknown, from: NodeId) => void): void;
}

export interface Rpc<P extends Protocol<P>> {
  /**
   * Sends one request, once. Resolves with the reply, or with `undefined` if none has come within
   * `timeout` (7,000 ms unless you set it): the request may then have been executed once, more than
   * once or never. Arguments that are larger than MAX_RPC are a bug: `call` throws.
   *
   * A request or reply that is larger than a datagram takes time to send (125 MB a second, unless
   * the world says otherwise), and delays what is sent after it on the same link. If one of the two
   * nodes crashes meanwhile, it is lost.
   */
  call<M extends Method<P>>(
    to: NodeId,
    method: M,
    args: Args<P, M>,
    options?: { timeout?: Millis },
  ): Promise<Reply<P, M> | undefined>;
  /**
   * Sets the handler of a method. A request for a method without a handler is lost. If a handler
   * throws, or its reply is larger than MAX_RPC, that is a bug, and the run fails. If it returns
   * nothing, `call` resolves with `undefined`, as it does after a timeout: return `true` if the
   * caller must know that the request has arrived.
   */
  handle<M extends Method<P>>(
    method: M,
    handler: (args: Args<P, M>, from: NodeId) => Reply<P, M> | Promise<Reply<P, M>>,
  ): void;
}

export interface Disk<D extends object> {
  /**
   * Returns a cell as this life of the node last saved it, or as it was on the disk when this life
   * began. The value is frozen: to change it, build a new one. Its parts cost next to nothing to
   * save again, so continue with what `load` returns when you have saved a log that grows.
   */
  load<K extends keyof D & string>(cell: K): D[K] | undefined;
  /**
   * Saves all the cells that it is given; if the node crashes meanwhile, all of them or none.
   * `undefined` deletes a cell. `save` returns immediately, but nothing that the node does
   * afterwards can be seen before the cells are durable. That takes 1 ms, and longer if much has
   * changed (200 MB a second, unless the world says otherwise). A simulated node is busy until
   * then; with a real disk it goes on, and only its effects wait.
   */
  save(cells: { [K in keyof D]?: D[K] | undefined }): void;
}
