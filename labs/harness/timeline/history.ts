import type { Millis, NodeId } from '../env.ts';
import { pack } from '../data/plain.ts';
import type { Cells, DropReason, EventOf, MessageId, TraceEvent } from '../world/trace.ts';

/** The state of a node, shown by its *lane* (its vertical line in a diagram). */
export type LaneState = 'down' | 'up' | 'paused' | 'saving';
type OutcomeEvent = EventOf<'drop'> | EventOf<'hold'> | EventOf<'tamper'>;
/** An active fault, and the column in which its bar is drawn. */
export type ActiveFault = { readonly id: string; readonly column: number; readonly text: string };

/** A trace event, annotated with the context needed to draw it in a timeline. */
export type TimelineEvent = {
  readonly event: TraceEvent;
  /** For a send: what the network immediately did with the datagram. */
  outcomes: OutcomeEvent[];
  /** For a delivery or release: when the datagram was sent. */
  readonly sentAt: Millis | undefined;
  /** For a delivery: whether the datagram was delivered before. */
  readonly isRepeated: boolean;
  /** For a save: the previous disk contents. */
  readonly cellsBefore: Cells | undefined;
  readonly lanes: ReadonlyMap<NodeId, LaneState>;
  /** The active faults, including any that begin or end with this event. */
  readonly activeFaults: readonly ActiveFault[];
  /** For a message that the scenario forged: whether it repeats one that the node really sent. */
  readonly isCopy: boolean;
  /** For a send: whether only a copy was held, while the original was delivered. */
  isCopyHeld: boolean;
  /** Whether a rule violation cites this event as evidence. */
  isProof: boolean;
};

/** Drop reasons that are decided on arrival. All others are decided when the datagram is sent. */
const AT_ARRIVAL: readonly DropReason[] = [
  'no-such-node',
  'node-down',
  'disconnected',
  'no-receiver',
];

/** Infers each node's state at the beginning of a trace. The map is in column order. */
function initialLanes(events: readonly TraceEvent[]): Map<NodeId, LaneState> {
  const lanes = new Map<NodeId, LaneState>();
  for (const event of events) {
    const downNode = event.type === 'drop' && event.why === 'node-down' ? event.to : undefined;
    if (downNode !== undefined && !lanes.has(downNode)) lanes.set(downNode, 'down');
    if (!('node' in event) || event.type === 'violation') continue;
    if (event.type === 'send' && event.forged) continue;
    if (!lanes.has(event.node)) lanes.set(event.node, event.type === 'start' ? 'down' : 'up');
  }
  // Use the start order. If a node is already up, that order is unknown, so sort by name.
  if (![...lanes.values()].includes('up')) return lanes;
  return new Map([...lanes].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })));
}

export const nodesInTrace = (events: readonly TraceEvent[]): NodeId[] => [
  ...initialLanes(events).keys(),
];

/** Reconstructs the state of nodes, disks and faults while reading a trace. */
class TraceFollower {
  lanes: ReadonlyMap<NodeId, LaneState>;
  activeFaults: readonly ActiveFault[] = [];
  readonly #disks = new Map<NodeId, Cells>();
  readonly #knownDisks = new Set<NodeId>();
  readonly #sends = new Map<MessageId, TimelineEvent>();
  readonly #unforgedSends: EventOf<'send'>[] = [];
  readonly #released = new Set<MessageId>();
  readonly #arrived = new Set<MessageId>();

  constructor(lanes: ReadonlyMap<NodeId, LaneState>) {
    this.lanes = lanes;
  }

  /** Annotates the next event. Returns undefined if it is merged into its message's send event. */
  follow(event: TraceEvent): TimelineEvent | undefined {
    const send = 'id' in event && event.type !== 'fault' ? this.#sends.get(event.id) : undefined;
    if (event.type === 'hold' || event.type === 'tamper' || event.type === 'drop') {
      if (send && !(event.type === 'drop' && AT_ARRIVAL.includes(event.why))) {
        send.outcomes.push(event);
        return undefined;
      }
    }
    const isSave = event.type === 'save' || event.type === 'durable' || event.type === 'torn';
    const cellsBefore = isSave ? this.#cellsBefore(event.node, event.cells) : undefined;
    if (event.type === 'release') this.#released.add(event.id);
    // Don't show a hold that is released in the same instant.
    if (event.type === 'release' && send?.event.at === event.at) {
      send.outcomes = send.outcomes.filter((outcome) => outcome.type !== 'hold');
      return undefined;
    }
    // If a datagram arrives without having been released, any hold applied only to a copy.
    if (event.type === 'deliver' && send && !this.#released.has(event.id)) send.isCopyHeld = true;
    const isRepeated = event.type === 'deliver' && this.#arrived.has(event.id);
    const faultsWithEnded = this.#updateState(event);
    const { lanes, activeFaults } = this;
    const context = {
      sentAt: send?.event.at,
      isRepeated,
      cellsBefore,
      lanes,
      activeFaults: faultsWithEnded ?? activeFaults,
    };
    const isCopy =
      event.type === 'send'
        ? this.#repeatsRealSend(event)
        : event.type === 'deliver' && send?.isCopy === true;
    const entry = { event, outcomes: [], ...context, isCopy, isCopyHeld: false, isProof: false };
    if (event.type === 'send') this.#sends.set(event.id, entry);
    return entry;
  }

  #repeatsRealSend(event: EventOf<'send'>): boolean {
    const { node, to, message, forged } = event;
    if (!forged) {
      this.#unforgedSends.push(event);
      return false;
    }
    const { hash } = pack(message, 'message');
    return this.#unforgedSends.some(
      (send) => send.node === node && send.to === to && pack(send.message, 'message').hash === hash,
    );
  }

  /** Applies an event. If it ends a fault, returns the faults to draw, including the ended one. */
  #updateState(event: TraceEvent): readonly ActiveFault[] | undefined {
    if (event.type === 'deliver') this.#arrived.add(event.id);
    if (event.type === 'start') this.#setLaneState(event.node, 'up');
    // A node first starts with an empty disk, so from here on its contents are fully known.
    if (event.type === 'start' && event.life === 1) this.#knownDisks.add(event.node);
    if (event.type === 'crash') this.#setLaneState(event.node, 'down');
    if (event.type === 'pause' || event.type === 'resume') {
      const isDown = this.lanes.get(event.node) === 'down';
      if (!isDown) this.#setLaneState(event.node, event.type === 'pause' ? 'paused' : 'up');
    }
    if (event.type === 'save') this.#setLaneState(event.node, 'saving');
    if (event.type === 'durable' || event.type === 'torn') {
      this.#setLaneState(event.node, 'up');
      const kept = event.type === 'durable' || event.kept;
      if (kept) this.#disks.set(event.node, { ...this.#disks.get(event.node), ...event.cells });
    }
    if (event.type !== 'fault') return undefined;
    const faultsBefore = this.activeFaults;
    let column = 0;
    while (faultsBefore.some((fault) => fault.column === column)) column++;
    const withThisFault = [...faultsBefore, { id: event.id, column, text: event.text }];
    if (event.phase === 'begin') {
      this.activeFaults = withThisFault;
      return undefined;
    }
    this.activeFaults = faultsBefore.filter((fault) => fault.id !== event.id);
    // A partial trace may contain only the end of a fault, which still needs a column.
    return faultsBefore.some((fault) => fault.id === event.id) ? faultsBefore : withThisFault;
  }

  /** Returns the *cells* (keys on disk) before a save, or undefined if the trace lacks them. */
  #cellsBefore(node: NodeId, saved: Cells): Cells | undefined {
    const cells = this.#disks.get(node);
    const isKnown =
      this.#knownDisks.has(node) || Object.keys(saved).every((cell) => cells && cell in cells);
    return isKnown ? (cells ?? {}) : undefined;
  }

  #setLaneState(node: NodeId, state: LaneState): void {
    this.lanes = new Map(this.lanes).set(node, state);
  }
}

export type TraceHistory = {
  readonly events: readonly TimelineEvent[];
  readonly nodes: readonly NodeId[];
};

/**
 * A puppet (a node played by the scenario) has no running program, so messages to it are traced as
 * `no-such-node` drops although the scenario sees them. Returns a predicate for those drops.
 */
function isDeliveredToPuppet(events: readonly TraceEvent[]): (event: TraceEvent) => boolean {
  const puppets = new Set(
    events.flatMap((event) => (event.type === 'send' && event.forged ? [event.node] : [])),
  );
  return (event) => event.type === 'drop' && event.why === 'no-such-node' && puppets.has(event.to);
}

/** Annotates all events of a trace, and lists its nodes. */
export function annotateTrace(events: readonly TraceEvent[]): TraceHistory {
  const follower = new TraceFollower(initialLanes(events));
  const isForPuppet = isDeliveredToPuppet(events);
  const entries = events
    .filter((event) => !isForPuppet(event))
    .map((event) => follower.follow(event))
    .filter((entry) => entry !== undefined);
  return { events: entries, nodes: [...follower.lanes.keys()] };
}
