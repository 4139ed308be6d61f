/** Asks a figure's running nodes what they hold, because their events can't establish that. */
import { copyPlain, type NodeId, type TraceEvent, type World, type WorldOptions } from '#harness';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import { isFields } from '../../../kit/values.ts';
import type { CallNode, Inspector, Reading, StateCard } from '../../../viewer/lab-view.ts';

/** What a node answered, from the event with this index on. */
export type NodeReading = Reading & { readonly node: NodeId; readonly event: number };

const ignore = (): void => {};

/** Calls the methods of the object that a node's `start` returned. */
const createCaller =
  (application: unknown): CallNode =>
  (method, ...args) => {
    try {
      return copyPlain(
        (application as Record<string, CallableFunction>)[method]?.(...args),
        method,
      );
    } catch {
      return undefined; // The node has no such method, or the student hasn't written it yet.
    }
  };

/** A play's own program can have a `showState` method, which returns a text for each line. */
function readOwnState(call: CallNode): Reading {
  const state = call('showState');
  if (!isFields(state)) return {};
  const lines = Object.entries(state).flatMap(([name, text]) =>
    typeof text === 'string' ? { name, chips: [{ text }] } : [],
  );
  return { lines };
}

export class NodeReader {
  readonly readings: NodeReading[] = [];
  readonly #inspector: Inspector;
  readonly #nodes: NodeId[] = [];
  readonly #callers = new Map<NodeId, CallNode>();
  readonly #latest = new Map<NodeId, string>();
  #world: World | undefined;
  #turn: { readonly node: NodeId; readonly event: number } | undefined;
  #eventCount = 0;

  /** The simulator's hooks for entering and leaving a node's code. */
  readonly hooks: NonNullable<WorldOptions['watchdog']> = {
    runBegins: ignore,
    nameNode: (index, node) => void (this.#nodes[index] = node),
    enterNode: (index) => {
      this.#turn = { node: this.#nodes[index] ?? '', event: this.#eventCount };
    },
    leaveNode: () => this.#endTurn(),
  };

  constructor(inspector: Inspector) {
    this.#inspector = inspector;
  }

  watch(program: NodeProgram): NodeProgram {
    return (life) => {
      const exports = program(life);
      const start: typeof exports.start = (env, config) => {
        const application = exports.start(env, config);
        this.#callers.set(life.node, createCaller(application));
        return application;
      };
      return { ...exports, start: Object.assign(start, exports.start) };
    };
  }

  /** Lets the reader reach the nodes that a play adds itself, which don't run the lab's program. */
  enter(world: World): void {
    this.#world = world;
  }

  /** Call this for each event that the figure shows. */
  observe(event: TraceEvent): void {
    this.#inspector.observe(event);
    if (event.type === 'crash') {
      this.#callers.delete(event.node);
      this.#add({ node: event.node, event: this.#eventCount }, {});
    }
    this.#eventCount++;
  }

  #endTurn(): void {
    const turn = this.#turn;
    this.#turn = undefined;
    if (!turn) return;
    const call = this.#callers.get(turn.node);
    const api = this.#world?.nodes.get(turn.node)?.life?.api;
    if (call) this.#add(turn, this.#inspector.inspect(turn.node, call));
    else if (api) this.#add(turn, readOwnState(createCaller(api)));
  }

  #add(place: Pick<NodeReading, 'node' | 'event'>, reading: Reading): void {
    const text = JSON.stringify(reading);
    if (text !== (this.#latest.get(place.node) ?? '{}'))
      this.readings.push({ ...place, ...reading });
    this.#latest.set(place.node, text);
  }
}

/** Adds to a node's card what the node held after the event with this index. */
export function addReading(
  card: StateCard,
  readings: readonly NodeReading[],
  event: number,
): StateCard {
  const reading = readings.findLast((one) => one.node === card.node && one.event <= event);
  if (!reading) return card;
  const {
    summary = card.summary,
    isInCharge = card.isInCharge ?? false,
    badge,
    lines = [],
  } = reading;
  return {
    ...card,
    summary,
    isInCharge,
    ...(badge && { badge }),
    lines: [...lines, ...card.lines],
  };
}
