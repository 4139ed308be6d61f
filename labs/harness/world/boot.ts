import type { Env, NodeId } from '../env.ts';

/** The methods that a scenario can call on a node: the object that its `start` returned. */
export type NodeApi = Readonly<Record<string, (...args: never[]) => unknown>>;

/** Evaluates a node's program from scratch and starts it. Called synchronously at each start. */
export type BootNode = (env: Env<never, never>, life: LifeHandle) => NodeApi;

/** Lets the loader and a lab's given code trace a node's events. Student code never sees it. */
export type LifeHandle = {
  readonly node: NodeId;
  readonly life: number;
  /**
   * Emits an event for the monitors. Like other effects, it waits until earlier saves are durable.
   * @param when pass 'now' to emit it immediately, even if the node is saving or working
   */
  probe(name: string, data: unknown, when?: 'now'): void;
  print(text: string): void;
};

/** A `LifeHandle` for a real process, where given code can also perform I/O. */
export type RealLifeHandle = LifeHandle & {
  /**
   * Performs a side effect, such as replying to a client or writing a file, after the node's
   * earlier effects and once its earlier saves are durable. Skipped if the node crashes first.
   */
  effect(act: () => void): void;
};

export type BootRealNode = (env: Env<never, never>, life: RealLifeHandle) => NodeApi;
