import type { NodeId, TraceEvent } from '#harness';
import { isMinorityFault } from '../../kit/minority.ts';
import type { Violation } from '../../kit/monitor.ts';
import { joinNames } from '../../kit/values.ts';

const MAX_NAMES = 6;

function describeNodes(nodes: ReadonlySet<NodeId>, state: string): string[] {
  if (nodes.size === 0) return [];
  const names = [...nodes].toSorted();
  const others = `${names.length - MAX_NAMES + 1} other nodes`;
  const shown = names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), others] : names;
  return [`${joinNames(shown)} ${nodes.size === 1 ? 'was' : 'were'} ${state}`];
}

/**
 * Tracks the nodes that are down, or isolated by `keepBareMajority`. Most time limits keep running
 * without them, so a report about a time limit names them.
 */
export class AbsentNodes {
  readonly #down = new Set<NodeId>();
  readonly #isolated = new Set<NodeId>();

  observe(event: TraceEvent): void {
    if (event.type === 'crash') this.#down.add(event.node);
    else if (event.type === 'start') this.#down.delete(event.node);
    else if (event.type === 'fault' && isMinorityFault(event))
      for (const node of event.nodes)
        if (event.phase === 'begin') this.#isolated.add(node);
        else this.#isolated.delete(node);
  }

  /** Adds a sentence about the absent nodes, if any. A closing question stays at the end. */
  addTo(text: Violation['text']): string {
    const facts = [
      ...describeNodes(this.#down, 'down'),
      ...describeNodes(this.#isolated, 'isolated'),
    ];
    if (facts.length === 0) return text;
    const sentence = `At that time, ${facts.join(', and ')}.`;
    const end = text.endsWith('?') ? text.lastIndexOf('. ') + 1 : text.length;
    return [text.slice(0, end), sentence, text.slice(end).trim()].filter(Boolean).join(' ');
  }
}
