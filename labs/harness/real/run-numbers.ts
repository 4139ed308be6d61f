import type { NodeId } from '../env.ts';

/** A *life* is one incarnation of a node, from start to crash. */
const MAX_LIVES = 2 ** 14;
const IDS_PER_LIFE = 2 ** 32;

/**
 * Generates message, call and delivery IDs that are unique across all nodes and restarts, so that a
 * reply to a call from before a restart can't match a new call.
 */
export class IdAllocator {
  #next: number;

  /** @param nodes all nodes in the cluster; each gets its own range of IDs */
  constructor(nodes: readonly NodeId[], node: NodeId, life: number) {
    const index = Math.max(0, nodes.toSorted().indexOf(node));
    this.#next = (index * MAX_LIVES + (life % MAX_LIVES)) * IDS_PER_LIFE;
  }

  next(): number {
    return this.#next++;
  }
}
