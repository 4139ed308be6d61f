/** Keeps a run's last events for a report, and hashes events to find where two runs diverge. */
import { hashText, pack, type FaultKind, type Proof, type Script, type TraceEvent } from '#harness';
import type { ReplayDivergence, Divergence, RunWithTrace } from '../protocol/messages.ts';
import { encodeFault } from './encode-fault.ts';
import { isPrint, PrintLog } from '../protocol/print-log.ts';
import { createCellFilter } from '../protocol/shared-cells.ts';
import { shortenEvent } from './shorten-event.ts';

function selectHashedFields(event: TraceEvent, fault: FaultKind | undefined): object {
  if (event.type === 'fault')
    return { ...event, kind: undefined, text: fault ? encodeFault(fault) : event.text };
  // Hash only the error's name. The message could be reworded in a later release, and the paths and
  // line numbers in the stack can change too.
  if (event.type === 'bug') return { ...event, where: undefined, error: event.error.name };
  if (event.type === 'invoke') return { ...event, waitsSince: undefined };
  if (event.type === 'return') return { ...event, isVoid: undefined };
  // Omit `think`, a scenario option that Lab 1 reports in its probe events.
  if (event.type === 'probe' && Object.hasOwn(Object(event.data) as object, 'think'))
    return { ...event, data: { ...(event.data as object), think: undefined } };
  return event;
}

/**
 * Hashes an event. Saved failures store the hash, so it must not depend on our wording.
 * @param fault the fault that a `fault` event begins or ends
 */
export const eventHash = (event: TraceEvent, fault?: FaultKind): number =>
  hashText(JSON.stringify(selectHashedFields(event, fault)));

/** A student's debug output (`say`) doesn't affect a run, so it may differ between runs. */
const isCompared = ({ type }: TraceEvent): boolean => type !== 'say';

export const byteSize = (data: unknown): number => pack(data, 'data').bytes;

/** The size limits for a trace: per event on average, and in total. */
const AVERAGE_EVENT_BYTES = 5000;
const MAX_TRACE_BYTES = 20_000_000;
/** The budget for debug output, in characters per retained event. */
const PRINT_ROOM = 500;

/** How many events of a failing run a report keeps. */
export const MAX_TRACE_EVENTS = 400;

/**
 * Counts a run's events and keeps the last ones. It also keeps the events that a violation cites
 * (`proof`), those that `isPinned` selects, and the start of each fault that is still active.
 * Prints have their own limit, so that they and the other events never displace each other.
 */
export class TraceTail {
  #count = 0; // Without prints.
  readonly #prints: PrintLog;
  #events: TraceEvent[] = [];
  readonly #proofsAndFaults: TraceEvent[] = [];
  readonly #maxEvents: number;
  readonly #proof: readonly Proof[];
  readonly #isPinned: (event: TraceEvent) => boolean;

  constructor(
    maxEvents: number,
    proof: readonly Proof[] = [],
    isPinned = (_: TraceEvent) => false,
  ) {
    this.#isPinned = isPinned;
    this.#maxEvents = maxEvents;
    this.#proof = proof;
    this.#prints = new PrintLog(maxEvents * PRINT_ROOM);
  }

  readonly observe = (event: TraceEvent): void => {
    if (isPrint(event)) return this.#prints.add(event, this.#count);
    this.#count++;
    const shortened = shortenEvent(event);
    this.#events.push(shortened);
    if (
      event.type === 'fault' ||
      this.#isPinned(event) ||
      this.#proof.some(({ node, at }) => 'node' in event && event.node === node && event.at === at)
    )
      this.#proofsAndFaults.push(shortened);
    if (this.#events.length > 2 * this.#maxEvents)
      this.#events = this.#events.slice(-this.#maxEvents);
  };

  /** Lists the retained events. The recent ones have a size limit, since saves can be large. */
  finish(): Omit<RunWithTrace, 'run'> {
    const recent = this.#events.slice(-this.#maxEvents);
    let bytesLeft = Math.min(MAX_TRACE_BYTES, this.#maxEvents * AVERAGE_EVENT_BYTES);
    const omitRepeatedCells = createCellFilter();
    const lastDropped = recent.findLastIndex(
      (event) => (bytesLeft -= byteSize(omitRepeatedCells(event))) < 0,
    );
    const tail = recent.slice(lastDropped + 1);
    const inTail = new Set(tail);
    const older = this.#proofsAndFaults.filter((event) => !inTail.has(event));
    const relevant = new Set(omitEndedFaults(older));
    const kept = older.filter((event) => relevant.has(event) || this.#isPinned(event));
    const isCut = kept.length + tail.length < this.#count;
    return {
      tail: this.#addPrints([...kept, ...tail]),
      // The prints that were dropped don't count, since a separate notice covers them.
      eventCount: this.#count + this.#prints.list().length,
      ...(isCut && { completeFrom: (tail[0] ?? recent.at(-1))?.at ?? 0 }),
    };
  }

  #addPrints(events: readonly TraceEvent[]): TraceEvent[] {
    const first = this.#count - events.length;
    return [
      ...this.#prints.list().map(({ print, position }) => ({ event: print, position })),
      ...events.map((event, i) => ({ event, position: first + i })),
    ]
      .toSorted((a, b) => a.event.at - b.event.at || a.position - b.position)
      .map(({ event }) => event);
  }
}

function omitEndedFaults(events: readonly TraceEvent[]): TraceEvent[] {
  const latest = new Map(
    events.filter((event) => event.type === 'fault').map((event) => [event.id, event]),
  );
  return events.filter(
    (event) =>
      event.type !== 'fault' || (event.phase === 'begin' && latest.get(event.id) === event),
  );
}

export function findDivergence(
  firstRun: readonly TraceEvent[],
  secondRun: readonly TraceEvent[],
): Divergence | undefined {
  const [a, b] = [firstRun.filter(isCompared), secondRun.filter(isCompared)];
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const [one, other] = [a[i], b[i]];
    if (one && other && JSON.stringify(one) === JSON.stringify(other)) continue;
    return { event: i + 1, ...(one && { one }), ...(other && { other }) };
  }
  return undefined;
}

/** Whether an event comes from outside the nodes: a fault, a call, or a network action. */
function isExternalInput(event: TraceEvent): boolean {
  switch (event.type) {
    case 'fault':
      return event.phase === 'begin';
    case 'drop':
      return event.why === 'loss' || event.why === 'blocked';
    case 'send':
      return event.forged === true;
    default:
      return ['invoke', 'hold', 'tamper'].includes(event.type);
  }
}

/** Compares a replay with the event hashes of the original run, as the events occur. */
export class ReplayComparison {
  readonly hashes: number[] = []; // The replay's own event hashes so far.
  inputCount = 0; // The number of external inputs so far.
  divergence: ReplayDivergence | undefined;
  #lastInput: TraceEvent | undefined;
  readonly #recordedHashes: readonly number[];
  readonly #faults = new Map<string, FaultKind>();

  constructor(recordedHashes: readonly number[], { steps }: Pick<Script, 'steps'>) {
    for (const { action } of steps) {
      if (action.do === 'begin') this.#faults.set(action.id, action.fault);
      if (action.do === 'plan') for (const fault of action.plan) this.#faults.set(fault.id, fault);
    }
    this.#recordedHashes = recordedHashes;
  }

  readonly observe = (event: TraceEvent): void => {
    if (!isCompared(event) || event.type === 'violation') return;
    const hash = eventHash(event, event.type === 'fault' ? this.#faults.get(event.id) : undefined);
    const recorded = this.#recordedHashes[this.hashes.length];
    this.hashes.push(hash);
    // Also accept hashes from 1.4.0 and earlier. Those releases included an error's text in the
    // hash, as well as a fault's text if the fault's ID was reused.
    const hashWithText = (): number =>
      event.type === 'bug' ? hashText(JSON.stringify(event)) : eventHash(event);
    if (this.#recordedHashes.length > 0 && recorded !== hash && recorded !== hashWithText())
      this.#recordDivergence(event);
    if (!isExternalInput(event)) return;
    this.inputCount++;
    this.#lastInput = event;
  };

  /** @param replayed the first event that differs, or undefined if the replay ended early */
  #recordDivergence(replayed?: TraceEvent): void {
    const after = this.#lastInput && { after: this.#lastInput };
    const event = this.hashes.length + (replayed ? 0 : 1);
    const position = { event, inputCount: this.inputCount };
    this.divergence ??= { ...position, ...after, ...(replayed && { one: replayed }) };
  }

  /** Call this when the run ends, to detect a replay that ended early. */
  finish(): void {
    if (this.hashes.length < this.#recordedHashes.length) this.#recordDivergence();
  }
}
