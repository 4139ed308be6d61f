import {
  World,
  type BootNode,
  type Env,
  type EventOf,
  type LifeHandle,
  type LinkDials,
  type Plain,
  type RunEnd,
  type NodeApi,
  type TraceEvent,
  type WorldOptions,
} from '#harness';

/** Loose types for harness tests, which allow any method and any cell. */
export type TestCalls = { readonly [method: string]: (args: Plain) => Plain | undefined };
export type TestCells = { readonly [cell: string]: Plain };
export type TestEnv = Env<TestCalls, TestCells>;

/** A program for one node. */
export function bootNode(start: (env: TestEnv, life: LifeHandle) => NodeApi | void): BootNode {
  return ((env: TestEnv, life: LifeHandle) => start(env, life) ?? {}) as unknown as BootNode;
}

/** A lossless link with 1 ms of latency, which makes expected times easy to calculate. */
export const exactLink: LinkDials = {
  latency: { kind: 'constant', value: 1 },
  loss: 0,
  duplication: 0,
};

/** A world and its recorded events, with helpers for inspecting them. */
export class TestRun {
  readonly world: World;
  readonly events: TraceEvent[] = [];
  end: RunEnd | undefined;

  constructor(options: Partial<WorldOptions> = {}) {
    this.world = new World({ seed: 'test', network: exactLink, order: 'scheduled', ...options });
    this.world.observe((event) => this.events.push(event));
  }

  /** Adds nodes and starts them. */
  start(boots: { readonly [id: string]: BootNode }): this {
    for (const [id, boot] of Object.entries(boots)) {
      this.world.addNode(id, boot);
      this.world.startNode(id);
    }
    return this;
  }

  /**
   * Runs a story to completion. Fails the test if the story throws, or if the run ends early and so
   * skips the story's remaining assertions.
   */
  async story(tell: (world: World) => Promise<unknown>): Promise<RunEnd> {
    const end = await this.runToEnd(tell);
    if ('error' in end) throw end.error;
    if (end.end !== 'done')
      throw new Error(`the run ended ${end.end}: ${JSON.stringify(this.of('bug'))}`);
    return end;
  }

  /** Like `story`, but returns how the run ended instead of failing the test if it ends early. */
  async runToEnd(tell: (world: World) => Promise<unknown>): Promise<RunEnd> {
    this.end = await this.world.run(async () => void (await tell(this.world)));
    return this.end;
  }

  of<T extends TraceEvent['type']>(type: T): EventOf<T>[] {
    return this.events.filter((event): event is EventOf<T> => event.type === type);
  }

  /** The nodes' `env.trace` messages in order, formatted as `12 n1 text`. */
  get said(): string[] {
    return this.of('say').map(({ at, node, text }) => `${at} ${node} ${text}`);
  }
}

/** A node that traces every message that it receives. */
export const listener = bootNode((env) => {
  env.net.receive((message, from) => env.trace(`${from}: ${JSON.stringify(message)}`));
});

/** A node that sends messages on request. */
export const sender = bootNode((env) => ({
  send: (to: string, ...messages: Plain[]) => {
    for (const message of messages) env.net.send(to, message);
  },
}));

/** The messages delivered to a node, in order. */
export function received(run: TestRun, node: string): Plain[] {
  return run
    .of('deliver')
    .filter((event) => event.node === node)
    .map((event) => event.message);
}
