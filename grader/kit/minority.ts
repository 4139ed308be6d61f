import type { EventOf, NodeId, TraceEvent } from '#harness';

export const minorityFaultId = (node: NodeId): string => `minority ${node}`;

/** Whether `keepBareMajority` injected this fault to isolate a server. */
export const isMinorityFault = ({ id, nodes: [node] }: EventOf<'fault'>): boolean =>
  node !== undefined && id === minorityFaultId(node);

/**
 * Tracks the servers that `keepBareMajority` has isolated. Rules should treat them like crashed
 * servers: an isolated server doesn't have to make progress, but the connected ones still do.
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

  /**
   * Whether the event is a dropped message to or from an isolated server. Such drops are expected,
   * and don't count as faults for the connected majority.
   */
  explains(event: TraceEvent): boolean {
    return event.type === 'drop' && (this.has(event.from) || this.has(event.to));
  }
}
