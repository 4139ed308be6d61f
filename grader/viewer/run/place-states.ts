/** Finds the events that belong to each recorded state of a node's memory. */
import type { NodeId, TraceEvent } from '#harness';
import type { MemoryState } from '../../engine/protocol/memory.ts';
import { findCompleteFrom, type RecordedRun } from '../run-document.ts';
import { NONE } from './event-links.ts';
import { findLastUpTo } from './find-last.ts';

/** A run's events, with one added for each turn that changed memory but has no event to show. */
export type PlacedStates = {
  readonly events: readonly TraceEvent[];
  /** For each event, the index of the state that its turn led to, or NONE. */
  readonly stateOf: readonly number[];
};

/** The message kind of the added events, which the filter hides at first. */
export const SILENT_TIMERS = 'timers that only change memory';

const WAKE_UP = { type: 'say', text: '', isWakeUp: true } as const;

export const isWakeUp = (event: TraceEvent): boolean => 'isWakeUp' in event;

/** Whether a node's code handled or caused an event. */
function isOfCode(event: TraceEvent, node: NodeId): boolean {
  if (!('node' in event) || event.node !== node || 'forged' in event) return false;
  return /^(deliver|invoke|send|save|durable|probe|return|say|bug)$/.test(event.type);
}

/** Counts the events before each one, as a recording does: in the whole run, and without prints. */
function countPositions({ events, eventCount }: RecordedRun): number[] {
  let position = Math.max(0, eventCount - events.length);
  return events.map(({ type }) => (type === 'say' ? position : position++));
}

class StatePlacer {
  readonly #events: readonly TraceEvent[];
  readonly #positions: readonly number[];
  readonly #isShown: (event: TraceEvent) => boolean;

  constructor(run: RecordedRun, isShown: (event: TraceEvent) => boolean) {
    this.#events = run.events;
    this.#positions = countPositions(run);
    this.#isShown = isShown;
  }

  /** Returns the index of the first event that isn't from before a state's turn. */
  findBegin({ begin, at }: MemoryState): number {
    let index = findLastUpTo(this.#positions, begin - 1, (position) => position) + 1;
    while ((this.#events[index]?.at ?? at) < at) index++;
    return index;
  }

  /** The simulator reports a start just before the node's first turn. */
  findStart(state: MemoryState): number | undefined {
    for (let i = this.findBegin(state) - 1; this.#events[i]?.at === state.at; i--) {
      const event = this.#events[i];
      if (event?.type === 'start' && event.node === state.node) return i;
    }
    return undefined;
  }

  isInTurn(index: number, { node, at, end = Infinity }: MemoryState): boolean {
    const event = this.#events[index];
    const position = this.#positions[index] ?? Infinity;
    if (event?.type === 'violation')
      return event.node === node && event.at === at && position < end;
    if (!event || !isOfCode(event, node)) return false;
    // Unlike the other effects, a print doesn't wait for a save.
    return event.type === 'say' ? event.at === at && position <= end : position < end;
  }

  /** Finds the event that a turn handled or, for a timer, the first one that it caused at once. */
  findFirst(state: MemoryState): number | undefined {
    let print: number | undefined;
    for (let i = this.findBegin(state); this.#events[i]?.at === state.at; i++) {
      const event = this.#events[i] as TraceEvent;
      if ((this.#positions[i] ?? 0) > (state.end ?? Infinity)) break;
      if (!this.isInTurn(i, state) || !this.#isShown(event)) continue;
      if (event.type === 'deliver' || event.type === 'invoke') return i;
      if (event.type !== 'say') return print ?? i;
      print ??= i;
    }
    return print;
  }
}

/** @param isShown whether the diagram can draw an event */
export function placeStates(
  run: RecordedRun,
  isShown: (event: TraceEvent) => boolean,
): PlacedStates {
  const states = run.recording?.memory?.states ?? [];
  if (states.length === 0) return { events: run.events, stateOf: [] };

  const placer = new StatePlacer(run, isShown);
  const completeFrom = findCompleteFrom(run);
  const firstEvents = new Map<number, number>();
  const wakeUps = new Map<number, number[]>();
  const lives = new Map<NodeId, number>();
  for (const [index, state] of states.entries()) {
    const isFirstOfLife = lives.get(state.node) !== state.life;
    lives.set(state.node, state.life);
    if (state.isBaseline || state.at < completeFrom) continue;
    const first = (isFirstOfLife ? placer.findStart(state) : undefined) ?? placer.findFirst(state);
    const begin = placer.findBegin(state);
    if (first !== undefined && !firstEvents.has(first)) firstEvents.set(first, index);
    else wakeUps.set(begin, [...(wakeUps.get(begin) ?? []), index]);
  }

  const events: TraceEvent[] = [];
  const stateOf: number[] = [];
  const latest = new Map<NodeId, number>();
  const add = (event: TraceEvent, index: number): void => {
    events.push(event);
    stateOf.push(index);
    if (states[index]) latest.set(states[index].node, index);
  };
  for (let i = 0; i <= run.events.length; i++) {
    for (const index of wakeUps.get(i) ?? []) {
      const { node, life, at } = states[index] as MemoryState;
      add({ ...WAKE_UP, node, life, at }, index);
    }
    const event = run.events[i];
    if (!event) break;
    const open = 'node' in event ? (latest.get(event.node) ?? NONE) : NONE;
    add(
      event,
      firstEvents.get(i) ?? (states[open] && placer.isInTurn(i, states[open]) ? open : NONE),
    );
  }
  return { events, stateOf };
}
