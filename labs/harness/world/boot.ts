import type { Env, NodeId } from '../env.ts';

/** The methods that a test can call on a node: the object returned by its program's `start`. */
export type NodeApi = Readonly<Record<string, (...args: never[]) => unknown>>;

/** Evaluates a node's program from scratch and starts it. Called synchronously at each start. */
export type BootNode = (env: Env<never, never>, life: LifeHandle) => NodeApi;

/**
 * Lets course code add events to the trace for one *life* of a node: one incarnation, from a start
 * to the next crash. Student code never sees it.
 */
export type LifeHandle = {
  readonly node: NodeId;
  /** 1 at the first start, and one more after each restart. */
  readonly life: number;
  /**
   * Emits an event for the grader's invariant checks, once earlier disk writes are durable.
   * @param when pass 'now' to emit it immediately, even if the node's disk or CPU is busy
   */
  probe(name: string, data: unknown, when?: 'now'): void;
  print(text: string): void;
};

/** A `LifeHandle` for a real process, where course code can also perform I/O. */
export type RealLifeHandle = LifeHandle & {
  /**
   * Performs a side effect, such as replying to a client or writing a file, after the node's
   * earlier effects and once its earlier saves are durable. Skipped if the node crashes first.
   */
  effect(act: () => void): void;
};

export type BootRealNode = (env: Env<never, never>, life: RealLifeHandle) => NodeApi;
