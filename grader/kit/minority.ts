import type { EventOf, NodeId, TraceEvent } from '#harness';

export const minorityFaultId = (node: NodeId): string => `minority ${node}`;

/** Whether this fault is one with which `keepBareMajority` isolates a server. */
export const isMinorityFault = ({ id, nodes: [node] }: EventOf<'fault'>): boolean =>
  node !== undefined && id === minorityFaultId(node);

/**
 * Tracks the servers that `keepBareMajority` has isolated. Rules should treat them like crashed
 * servers: they owe no progress, and their absence doesn't excuse the others.
 */
export class Minority {
  readonly #nodes = new Set<NodeId>();

  observe(event: TraceEvent): void {
    if (event.type !== 'fault' || !isMinorityFault(event)) return;
    for (const node of event.nodes)
      if (event.phase === 'begin') this.#nodes.add(node);
      else this.#nodes.delete(node);
  }

  get isEmpty(): boolean {
    return this.#nodes.size === 0;
  }

  has(node: NodeId): boolean {
    return this.#nodes.has(node);
  }

  /** Whether an event drops a message to or from the minority, which doesn't disturb the core. */
  explains(event: TraceEvent): boolean {
    return event.type === 'drop' && (this.has(event.from) || this.has(event.to));
  }
}
