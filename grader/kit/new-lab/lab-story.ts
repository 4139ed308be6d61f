import { copyPlain, deferred, type Millis, type NodeId, type Plain, type World } from '#harness';
import type { NodeProgram } from '../lab-kit.ts';
import type { Scenario } from '../scenario.ts';
import { Story } from '../story.ts';
import { createNodeBoot, type NodeRole } from './boot-node.ts';

/** The methods of a lab that doesn't declare their types. */
export type AnyMethods = Record<string, (...args: readonly unknown[]) => Plain>;

type Arguments<Method> = Method extends (...args: infer Args) => unknown ? Args : never;
/** A method that returns nothing gives null, since undefined means that the node crashed. */
type Result<Method> = Method extends (...args: never) => infer Returned
  ? [Awaited<Returned>] extends [void]
    ? null
    : Awaited<Returned>
  : never;

/** The `story` of a lab that uses `defineKit`. `Methods` is the type of the nodes' methods. */
export class LabStory<Methods extends object = AnyMethods> extends Story {
  readonly #program: NodeProgram;
  /** For each pending call, the function that ends it and the node that was called. */
  readonly #pending = new Map<(result?: Plain) => void, NodeId>();
  readonly #roles = new Map<NodeId, NodeRole>();

  constructor(world: World, scenario: Scenario, program: NodeProgram) {
    super(world, scenario.witnesses);
    this.#program = program;
    this.#watchConcurrency();
    this.on('crash', ({ node }) => {
      for (const [end, callee] of this.#pending)
        if (callee === node) void this.sleep(0).then(() => end());
    });
  }

  /** Uses events, so that it also sees the calls that a scenario makes with `world.invoke`. */
  #watchConcurrency(): void {
    const busy = new Set<NodeId>();
    this.on('invoke', ({ node }) => {
      const role = this.#roles.get(node);
      if (role && busy.has(node)) role.hasConcurrentCalls = true;
      busy.add(node);
    });
    this.on('return', ({ node }) => busy.delete(node));
    this.on('crash', ({ node }) => busy.delete(node));
  }

  /** Starts nodes. Each runs the program's `start(env, config)`, now and after every crash. */
  startNodes(nodes: readonly NodeId[], config: object = {}): void {
    if (!Array.isArray(nodes as unknown))
      throw new TypeError("startNodes needs a list of node IDs, such as ['n1', 'n2']");
    for (const node of nodes) {
      const role = { config: copyPlain(config, 'config'), hasConcurrentCalls: false };
      this.#roles.set(node, role);
      this.world.addNode(node, createNodeBoot(this.#program, role), role);
    }
    for (const node of nodes) this.world.startNode(node);
  }

  /** Whether a node is running. */
  isUp(node: NodeId): boolean {
    return this.world.nodes.get(node)?.life !== undefined;
  }

  /** Calls a node's method. Returns undefined if the node is down, or crashes before it answers. */
  call<Name extends keyof Methods & string>(
    node: NodeId,
    method: Name,
    ...args: Arguments<Methods[Name]>
  ): Promise<Result<Methods[Name]> | undefined> {
    // Let time pass, so that a scenario can retry in a loop.
    if (this.world.nodes.has(node) && !this.isUp(node)) return this.sleep(5).then(() => undefined);
    const { promise, resolve } = deferred<Result<Methods[Name]> | undefined>();
    const end = (result?: Plain): void => {
      this.#pending.delete(end);
      resolve(result as Result<Methods[Name]> | undefined);
    };
    void this.world.invoke(node, method, ...args).then(end);
    this.#pending.set(end, node);
    return promise;
  }

  /** Waits up to `ms` for a call, and returns undefined on timeout. The call stays pending. */
  within<T>(ms: Millis, call: Promise<T>): Promise<T | undefined> {
    return Promise.race([call, this.sleep(ms).then(() => undefined)]);
  }

  /** @internal The default final check: stops all faults, and waits for the pending calls. */
  async runFinalCheck(timeout: Millis): Promise<void> {
    this.nemesis.stop();
    const hasSettled = await this.until(() => this.#pending.size === 0, timeout);
    if (!hasSettled) this.markUnfinished('a call is still pending');
  }
}
