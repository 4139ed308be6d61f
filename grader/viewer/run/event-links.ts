import type { NodeId, TraceEvent } from '#harness';

/** A sentinel index, meaning no such event or row. */
export const NONE = -1;

/** The indexes of each event's direct predecessors in Lamport's happened-before relation. */
export type EventLinks = {
  /**
   * The previous event on the same node. For a restart, this is the last write that reached the
   * disk, because the node has lost everything else.
   */
  readonly previous: Int32Array;
  /** The matching send, save or invocation. For a violation, the event that triggered it. */
  readonly cause: Int32Array;
};

/** Tracks the sends, saves and calls that later events refer to. */
class LinkFinder {
  readonly #lastAtNode = new Map<NodeId, number>();
  readonly #onDisk = new Map<NodeId, number>();
  readonly #sends = new Map<number, number>();
  readonly #saves = new Map<string, number>();
  readonly #calls = new Map<number, number>();
  /** The latest event on any node, excluding sends. */
  #lastAct = NONE;

  findCause(event: TraceEvent, i: number): number {
    switch (event.type) {
      case 'send':
        this.#sends.set(event.id, i);
        return NONE;
      case 'save':
        this.#saves.set(`${event.node} ${event.save}`, i);
        return NONE;
      case 'invoke':
        this.#calls.set(event.call, i);
        return NONE;
      case 'deliver':
      case 'drop':
      case 'hold':
      case 'release':
      case 'tamper':
        return this.#sends.get(event.id) ?? NONE;
      case 'durable':
      case 'torn':
        return this.#saves.get(`${event.node} ${event.save}`) ?? NONE;
      case 'return':
        return this.#calls.get(event.call) ?? NONE;
      // Use the latest event on any node, since the blamed node may not have triggered the check.
      case 'violation':
        return this.#lastAct;
      default:
        return NONE;
    }
  }

  findPrevious(event: TraceEvent, i: number): number {
    // A forged message comes from the scenario, so it isn't part of the node's history.
    if (!('node' in event) || (event.type === 'send' && event.forged)) return NONE;
    const { node, type } = event;
    const last = type === 'start' ? this.#onDisk.get(node) : this.#lastAtNode.get(node);
    if (type !== 'violation') this.#lastAtNode.set(node, i);
    if (type !== 'send') this.#lastAct = i;
    if (type === 'durable' || (type === 'torn' && event.kept)) this.#onDisk.set(node, i);
    return last ?? NONE;
  }
}

export function linkEvents(events: readonly TraceEvent[]): EventLinks {
  const finder = new LinkFinder();
  const previous = new Int32Array(events.length);
  const cause = new Int32Array(events.length);
  for (const [i, event] of events.entries()) {
    cause[i] = finder.findCause(event, i);
    previous[i] = finder.findPrevious(event, i);
  }
  return { previous, cause };
}

/** Returns one flag per event: 1 for event `of` and every event that happened before it. */
export function findCausalPast({ previous, cause }: EventLinks, of: number): Uint8Array {
  const past = new Uint8Array(previous.length);
  past[of] = 1;
  // Links always point to earlier events, so one backward pass is enough.
  for (let i = of; i >= 0; i--) {
    if (past[i] === 0) continue;
    for (const before of [previous[i], cause[i]])
      if (before !== undefined && before !== NONE) past[before] = 1;
  }
  return past;
}
