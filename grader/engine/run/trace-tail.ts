import { hashText, pack, type Proof, type TraceEvent } from '#harness';
import type { ReplayDivergence, Divergence } from '../host/protocol.ts';
import { shortenEvent } from './shorten-event.ts';

/** An event without the fields that the marks of a saved failure of format 1 do not cover. */
function markedPart(event: TraceEvent): object {
  if (event.type === 'fault') return { ...event, kind: undefined };
  if (event.type === 'invoke') return { ...event, waitsSince: undefined };
  if (event.type === 'probe' && Object.hasOwn(Object(event.data) as object, 'think'))
    return { ...event, data: { ...(event.data as object), think: undefined } };
  return event;
}

/** A number for an event: the same for the same event, in every release. */
export const eventHash = (event: TraceEvent): number => hashText(JSON.stringify(markedPart(event)));

/** What students print changes nothing of a run, and may differ. */
const isCompared = ({ type }: TraceEvent): boolean => type !== 'say';

/** What data takes as text, in bytes. */
export const byteSize = (data: unknown): number => pack(data, 'data').bytes;

/** What an event of a trace may take, on average, and a whole trace, in bytes. */
const AVERAGE_EVENT_BYTES = 5000;
const MAX_TRACE_BYTES = 20_000_000;

/** Events of a failing run that a report keeps. */
export const MAX_TRACE_EVENTS = 400;

/**
 * Keeps the last events of a run, those of a proof, those that are pinned, and the beginning of
 * each fault that lasts into the last events. It also counts all events.
 */
export class TraceTail {
  count = 0;
  #events: TraceEvent[] = [];
  readonly #proofsAndFaults: TraceEvent[] = [];
  readonly #maxEvents: number;
  readonly #proof: readonly Proof[];
  readonly #isPinned: (event: TraceEvent) => boolean;

  constructor(most: number, proof: readonly Proof[] = [], isPinned = (_: TraceEvent) => false) {
    this.#isPinned = isPinned;
    this.#maxEvents = most;
    this.#proof = proof;
  }

  readonly observe = (event: TraceEvent): void => {
    this.count++;
    const short = shortenEvent(event);
    this.#events.push(short);
    if (
      event.type === 'fault' ||
      this.#isPinned(event) ||
      this.#proof.some(({ node, at }) => 'node' in event && event.node === node && event.at === at)
    )
      this.#proofsAndFaults.push(short);
    if (this.#events.length > 2 * this.#maxEvents)
      this.#events = this.#events.slice(-this.#maxEvents);
  };

  /** As many as were asked for, and as there is room for: a program may save what it likes. */
  get events(): TraceEvent[] {
    const last = this.#events.slice(-this.#maxEvents);
    let room = Math.min(MAX_TRACE_BYTES, this.#maxEvents * AVERAGE_EVENT_BYTES);
    const before = last.findLastIndex((event) => (room -= byteSize(event)) < 0);
    const tail = last.slice(before + 1);
    const shown = new Set(tail);
    const earlier = this.#proofsAndFaults.filter((event) => !shown.has(event));
    const lasting = new Set(omitEndedFaults(earlier));
    return [...earlier.filter((event) => lasting.has(event) || this.#isPinned(event)), ...tail];
  }
}

function omitEndedFaults(events: readonly TraceEvent[]): TraceEvent[] {
  const latest = new Map(events.filter((one) => one.type === 'fault').map((one) => [one.id, one]));
  return events.filter(
    (one) => one.type !== 'fault' || (one.phase === 'begin' && latest.get(one.id) === one),
  );
}

/** Where two traces part, if they do. */
export function findDivergence(
  ones: readonly TraceEvent[],
  others: readonly TraceEvent[],
): Divergence | undefined {
  const [a, b] = [ones.filter(isCompared), others.filter(isCompared)];
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const [one, other] = [a[i], b[i]];
    if (one && other && JSON.stringify(one) === JSON.stringify(other)) continue;
    return { event: i + 1, ...(one && { one }), ...(other && { other }) };
  }
  return undefined;
}

/** Whether somebody outside the nodes decided something: a fault, a call, a datagram's fate. */
function isDecision(event: TraceEvent): boolean {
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

/** Compares a run with the marks of another, while it goes on. */
export class ReplayComparison {
  readonly hashes: number[] = [];
  decisions = 0;
  divergence: ReplayDivergence | undefined;
  #lastDecision: TraceEvent | undefined;
  readonly #recordedHashes: readonly number[];

  constructor(then: readonly number[]) {
    this.#recordedHashes = then;
  }

  readonly observe = (event: TraceEvent): void => {
    if (!isCompared(event) || event.type === 'violation') return;
    const mark = eventHash(event);
    this.hashes.push(mark);
    if (this.#recordedHashes.length > 0 && this.#recordedHashes[this.hashes.length - 1] !== mark)
      this.#recordDivergence(event);
    if (!isDecision(event)) return;
    this.decisions++;
    this.#lastDecision = event;
  };

  #recordDivergence(one?: TraceEvent): void {
    const after = this.#lastDecision && { after: this.#lastDecision };
    const event = this.hashes.length + (one ? 0 : 1);
    this.divergence ??= { event, decisions: this.decisions, ...after, ...(one && { one }) };
  }

  /** Called when the run has ended: it may have ended early. */
  finish(): void {
    if (this.hashes.length < this.#recordedHashes.length) this.#recordDivergence();
  }
}
