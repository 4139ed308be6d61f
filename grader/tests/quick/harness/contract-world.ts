import type { NodeApi, NodeId, Plain, TraceEvent } from '#harness';
import type { TestEnv } from '../../support/harness/worlds.ts';

/** The interface that the contract tests need from a simulated or real world. */
export type ContractWorld = {
  readonly events: readonly TraceEvent[];
  /** Starts or restarts a node. */
  start(node: NodeId): Promise<void>;
  crash(node: NodeId): Promise<void>;
  invoke(node: NodeId, method: string, ...args: Plain[]): Promise<Plain>;
  /** Waits for the condition. Only the simulated world gives up, after 60 virtual seconds. */
  until(condition: () => boolean): Promise<void>;
};

export type ContractCase = {
  readonly title: string;
  readonly nodes: { readonly [node: NodeId]: (env: TestEnv) => NodeApi | void };
  readonly tell: (world: ContractWorld) => Promise<void>;
  readonly check: (events: readonly TraceEvent[]) => void;
};

/** The programs' `env.trace` messages, in order. */
export const said = (events: readonly TraceEvent[]): string[] =>
  events.flatMap((event) => (event.type === 'say' ? [event.text] : []));

export const hasSaid = ({ events }: ContractWorld, text: string): boolean =>
  said(events).includes(text);

/** Traces the message of the error that `act` throws. */
export function sayError(env: TestEnv, act: () => unknown): void {
  try {
    act();
    env.trace('nothing was thrown');
  } catch (error) {
    env.trace((error as Error).message);
  }
}

/** Traces every message that it receives. */
export const listener = (env: TestEnv): void =>
  env.net.receive((message, from) => env.trace(`${from}: ${JSON.stringify(message)}`));

export const startAll = async (world: ContractWorld, ...nodes: NodeId[]): Promise<void> => {
  for (const node of nodes) await world.start(node);
};
