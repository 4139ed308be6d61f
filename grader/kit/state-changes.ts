/** How a lab says which state a violation is about, and which events change that state. */
import { isFields, shorten, type Cells, type EventOf, type Plain, type TraceEvent } from '#harness';
import type { Rule, Violation } from './monitor.ts';
import { listDifferences, type Difference } from './differences.ts';

/** An event, with the earlier ones that say what it is about. */
export type LinkedEvent = {
  readonly event: TraceEvent;
  /** Of a reply that leaves or arrives: the request that it answers. */
  readonly request?: EventOf<'send'> | undefined;
  /** Of an answer to the application: the call. */
  readonly call?: EventOf<'invoke'> | undefined;
  /** Of a save that is durable: the disk before it, if the history goes back so far. */
  readonly cellsBefore?: Cells | undefined;
};

export type FailedRun = {
  readonly violation: Violation;
  readonly rule: Rule;
  /** The events at the rows of the proof, the latest first. */
  readonly proving: readonly LinkedEvent[];
  /** The oldest first. */
  readonly history: readonly LinkedEvent[];
};

export type StateInQuestion = {
  /**
   * Says why the row is in the proof: `its last change of shard 3`. If the state changes again as
   * the rule is broken, `last` becomes `previous`.
   */
  readonly caption: string;
  /** Each node has its own: a change on a node that the violation does not involve says nothing. */
  readonly isLocal?: boolean;
  /** Whether the message that led to a save gets a row too: the mistake may be its sender's. */
  readonly showsTrigger?: (message: Plain) => boolean;
  /** What the node does, if this event changes the state: `applies 7: put x v1`. */
  readonly describeChange: (one: LinkedEvent) => string | undefined;
};

/** The states that a violation is about, the most telling first. It decides no rule. */
export type FindStates = (run: FailedRun) => readonly StateInQuestion[];

/** What a lab stands on, and a report's timeline leaves out. */
export type LowerLayer = {
  /** Begins a sentence, and is a plural: `Raft's messages`. */
  readonly name: string;
  readonly contains: (one: LinkedEvent) => boolean;
};

/** Whether a sentence names this, and not only something longer: `m1`, but not `m10`. */
export const isNamedIn = (text: string, name: string): boolean =>
  ` ${text} `.replaceAll(/[,:;"`]|\.(?= )/g, ' ').includes(` ${name} `);

/** Whether data has such a text somewhere, as a value or as the name of a field. */
export function containsText(value: Plain | undefined, fits: (text: string) => boolean): boolean {
  if (typeof value === 'string') return fits(value);
  if (typeof value !== 'object' || value === null) return false;
  const hasNames = !Array.isArray(value);
  return Object.entries(value).some(
    ([name, inner]: [string, Plain]) => (hasNames && fits(name)) || containsText(inner, fits),
  );
}

const MAX_CHANGES = 2;

function formatChange({ keys, path, expected: before, actual: after }: Difference): string {
  if (after === undefined || (after === null && keys.length === 1)) return `${path} gone`;
  const was = before === undefined || before === null ? '' : `${shorten(before)}→`;
  return `${path} ${was}${shorten(after)}`;
}

/**
 * What a save changes in the places that have such a text. The form of a disk is the student's, so
 * only its texts can tell what a place is for. What is lost comes before what is new.
 */
export function describeSavedChange(
  { event, cellsBefore }: LinkedEvent,
  fits: (text: string) => boolean,
): string | undefined {
  // A save that a crash has cut short, but that is on the disk, has `cellsBefore` too.
  if (!('cells' in event) || !cellsBefore) return undefined;
  const before = Object.fromEntries(
    Object.entries(event.cells).map(([cell, now]) => [
      cell,
      cellsBefore[cell] ?? (isFields(now) ? {} : null),
    ]),
  );
  const changes = listDifferences(before, event.cells)
    .filter(({ keys, expected, actual }) =>
      containsText([keys, expected ?? null, actual ?? null], fits),
    )
    .toSorted((a, b) => Number(a.expected === undefined) - Number(b.expected === undefined));
  if (changes.length === 0) return undefined;
  const more = changes.length > MAX_CHANGES ? ', …' : '';
  return `saves ${changes.slice(0, MAX_CHANGES).map(formatChange).join(', ')}${more}`;
}
