import type { NodeId, Plain, World } from '#harness';

type OpenCall = { readonly isAlive: () => boolean; readonly ended: Promise<Plain> };

/**
 * The contracts promise a clerk one call at a time, and a controller one change. A story that has
 * stopped waiting for an answer must keep this promise, too.
 */
export class Turns {
  readonly #world: World;
  /** By clerk or controller: the last of its calls, until that has ended. */
  readonly #lastCalls = new Map<string, OpenCall>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Whether any call has not ended, and its node has not crashed since. */
  get isAnyOpen(): boolean {
    return [...this.#lastCalls.values()].some(({ isAlive }) => isAlive());
  }

  /**
   * Like `World.invoke`, but the call begins when the earlier ones of the same clerk have ended.
   * @param clerk its number on this node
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
