/** Tracks node and network state, so that rules can allow for crashes, pauses and partitions. */
import type { DropReason, EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { ClockHistory } from './clock-history.ts';
import { findDisturbance } from './disturbances.ts';

/** Drop reasons that indicate a partitioned or blocked link. */
const PARTITION_REASONS: ReadonlySet<DropReason> = new Set(['cut', 'blocked']);

/** Tracks one node's restarts, pauses and saves. Labs subclass it to track more state. */
export class NodeFacts {
  readonly id: NodeId;
  readonly clock = new ClockHistory();
  isUp = false;
  /** The node's incarnation number: 1 after its first start, plus 1 for each restart. */
  life = 0;
  startedAt: Millis = 0;
  /** When the node last started or resumed. */
  awakeSince: Millis = 0;
  #isPaused = false;
  /** The number of saves that aren't durable yet. */
  openSaves = 0;
  #blockedSince: Millis | undefined;
  #totalBlocked: Millis = 0;

  constructor(id: NodeId) {
    this.id = id;
  }

  /** Whether the node is up and not paused. It may still be waiting for its disk. */
  get isAwake(): boolean {
    return this.isUp && !this.#isPaused;
  }

  /** Whether the node is paused or waiting for its disk. */
  get isBlocked(): boolean {
    return this.#isPaused || this.openSaves > 0;
  }

  /** Reads a clock that stops whenever the node is paused or waiting for its disk. */
  awakeTime(now: Millis): Millis {
    return (this.#blockedSince ?? now) - this.#totalBlocked;
  }

  startLife(life: number, at: Millis): void {
    this.isUp = true;
    this.life = life;
    this.startedAt = at;
    this.awakeSince = at;
  }

  endLife(at: Millis): void {
    this.isUp = false;
    this.openSaves = 0;
    this.#updateBlocked(at);
  }

  setPaused(isPaused: boolean, at: Millis): void {
    this.#isPaused = isPaused;
    this.awakeSince = at;
    this.#updateBlocked(at);
  }

  beginSave(at: Millis): void {
    this.openSaves++;
    this.#updateBlocked(at);
  }

  endSave(at: Millis): void {
    this.openSaves = Math.max(0, this.openSaves - 1);
    this.#updateBlocked(at);
  }

  #updateBlocked(at: Millis): void {
    if (this.isBlocked) this.#blockedSince ??= at;
    else if (this.#blockedSince !== undefined) {
      this.#totalBlocked += at - this.#blockedSince;
      this.#blockedSince = undefined;
    }
  }
}

/** Tracks the state of the nodes and the network that is common to all labs. */
export class WorldFacts<N extends NodeFacts> {
  readonly nodes = new Map<NodeId, N>();
  /** When the current calm (fault-free) period began, if there is one. */
  calmSince: Millis | undefined;
  /** When each link last dropped a message due to a partition. Used to detect partitions. */
  readonly #lastDropAt = new Map<string, Millis>();
  readonly #createNode: (id: NodeId) => N;

  constructor(createNode: (id: NodeId) => N) {
    this.#createNode = createNode;
  }

  node(id: NodeId): N {
    let node = this.nodes.get(id);
    if (!node) this.nodes.set(id, (node = this.#createNode(id)));
    return node;
  }

  get hasCutLinks(): boolean {
    return this.#lastDropAt.size > 0;
  }

  /** When a partition last dropped a message between two nodes, in either direction. */
  lastCutBetween(a: NodeId, b: NodeId): Millis | undefined {
    const [ab, ba] = [this.#lastDropAt.get(`${a} ${b}`), this.#lastDropAt.get(`${b} ${a}`)];
    return ab === undefined || ba === undefined ? (ab ?? ba) : Math.max(ab, ba);
  }

  /** Updates the state from an event. Call this before passing the event to the lab's rules. */
  observe(event: TraceEvent): void {
    switch (event.type) {
      case 'start':
        return this.node(event.node).startLife(event.life, event.at);
      case 'crash':
        return this.node(event.node).endLife(event.at);
      case 'pause':
      case 'resume':
        return this.node(event.node).setPaused(event.type === 'pause', event.at);
      case 'save':
        return this.node(event.node).beginSave(event.at);
      case 'durable':
        return this.node(event.node).endSave(event.at);
      case 'calm':
        this.calmSince = event.at;
        return this.#lastDropAt.clear();
      case 'fault':
        return this.#observeFault(event);
      case 'drop':
        return this.#observeLoss(event);
    }
  }

  #observeFault({ phase, rate, nodes, at }: EventOf<'fault'>): void {
    if (phase === 'begin') this.calmSince = undefined;
    if (rate !== undefined) for (const id of nodes) this.node(id).clock.recordRate(rate, phase, at);
  }

  /**
   * Records a dropped message. A drop caused by a partition is recorded for that link only, while a
   * random drop restarts the calm period for all nodes.
   */
  #observeLoss(event: EventOf<'drop'>): void {
    const { why, from, to, at } = event;
    if (PARTITION_REASONS.has(why)) this.#lastDropAt.set(`${from} ${to}`, at);
    else if (findDisturbance(event) === 'loss' && this.calmSince !== undefined) this.calmSince = at;
  }
}
