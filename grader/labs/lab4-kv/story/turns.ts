import type { NodeId, Plain, World } from '#harness';

type OpenCall = { readonly isAlive: () => boolean; readonly ended: Promise<Plain> };

/**
 * Queues calls, because the contracts guarantee that a clerk or controller gets only one at a time.
 * That must hold even if the scenario has stopped waiting for the previous call.
 */
export class Turns {
  readonly #world: World;
  /** The last call queued for each clerk or controller. Removed when it ends. */
  readonly #lastCalls = new Map<string, OpenCall>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Whether any call is pending, ignoring those whose node has crashed since. */
  get isAnyOpen(): boolean {
    return [...this.#lastCalls.values()].some(({ isAlive }) => isAlive());
  }

  /**
   * Like `World.invoke`, but first waits for the same clerk's earlier calls to end.
   * @param clerk The clerk's index on its node.
   */
  invoke(node: NodeId, clerk: number, method: string, ...args: readonly Plain[]): Promise<Plain> {
    const key = `${node} ${clerk}`;
    const life = this.#world.nodes.get(node)?.life;
    const isAlive = (): boolean => life !== undefined && this.#world.nodes.get(node)?.life === life;
    const begin = (): Promise<Plain> => this.#world.invoke(node, method, ...args);
    const earlier = this.#lastCalls.get(key);
    const ended = earlier?.isAlive() ? earlier.ended.then(begin) : begin();
    this.#lastCalls.set(key, { isAlive, ended });
    void ended.then(() => this.#lastCalls.get(key)?.ended === ended && this.#lastCalls.delete(key));
    return ended;
  }
}
