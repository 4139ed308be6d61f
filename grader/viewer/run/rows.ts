import type { Millis, NodeId, TraceEvent } from '#harness';
import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';

/**
 * A diagram row. It groups related events, typically what one node does in one instant: receive a
 * message, start a save and send replies. `moments` holds the events' indexes.
 */
export type MomentRow = {
  at: Millis;
  /** The index of the event that provides the row's label. */
  main: number;
  readonly moments: number[];
};
/**
 * A row without events. It represents a period of `quiet` ms with no visible events or, if it has
 * `differs`, the point where the run of that name diverges from this one.
 */
export type QuietRow = { readonly at: Millis; readonly quiet: Millis; readonly differs?: string };
export type Row = MomentRow | QuietRow;

export const isQuiet = (row: Row): row is QuietRow => 'quiet' in row;

/** Returns the node in whose column an event is drawn. */
export function findNodeOf(event: TraceEvent): NodeId | undefined {
  if ('node' in event) return event.node;
  return event.type === 'drop' ? event.to : undefined;
}

/** The shortest idle period that gets its own row. */
const MIN_QUIET: Millis = 40;

/** These events share a row with the injected fault that causes them. */
const LIFE_EVENTS: readonly TraceEvent['type'][] = ['crash', 'torn', 'start', 'pause', 'resume'];

/** Whether the network dropped or held a sent message. Such sends get a separate row. */
export const isStopped = ({ outcomes, isCopyHeld }: TimelineEvent): boolean =>
  outcomes.some(({ type }) => type === 'drop' || (type === 'hold' && !isCopyHeld));

class RowBuilder {
  readonly rows: Row[] = [];
  readonly rowOf: Int32Array;
  readonly #moments: readonly TimelineEvent[];
  /**
   * Each node's latest row at the current timestamp. `#stopped` tracks the separate rows for
   * dropped or held messages.
   */
  readonly #current = new Map<NodeId, MomentRow>();
  readonly #stopped = new Map<NodeId, MomentRow>();
  #at: Millis = 0;

  constructor(moments: readonly TimelineEvent[]) {
    this.#moments = moments;
    this.rowOf = new Int32Array(moments.length).fill(-1);
  }

  add(moment: TimelineEvent, i: number): void {
    const { event } = moment;
    if (event.at !== this.#at) this.#beginInstant(event.at);
    const stopped = event.type === 'send' && isStopped(moment);
    const open = stopped ? this.#stopped : this.#current;
    const row =
      (stopped ? open.get(event.node) : this.#findRow(event, i)) ?? this.#addRow(event, i);
    row.moments.push(i);
    if ('node' in event) open.set(event.node, row);
  }

  /** Events after the parting get new rows, so that they are drawn below it. */
  addParting(differs: string): void {
    this.rows.push({ at: this.#at, quiet: 0, differs });
    this.#current.clear();
    this.#stopped.clear();
  }

  #beginInstant(at: Millis): void {
    if (at - this.#at >= MIN_QUIET && this.rows.length > 0)
      this.rows.push({ at, quiet: at - this.#at });
    this.#at = at;
    this.#current.clear();
    this.#stopped.clear();
  }

  #addRow({ at }: TraceEvent, i: number): MomentRow {
    const row = { at, main: i, moments: [] };
    this.rows.push(row);
    return row;
  }

  /** Returns the existing row that an event should join, if any. */
  #findRow(event: TraceEvent, i: number): MomentRow | undefined {
    if (event.type === 'send' || event.type === 'save') return this.#current.get(event.node);
    const last = this.rows.at(-1);
    if (!last || isQuiet(last)) return undefined;
    const main = this.#moments[last.main]?.event;
    if (!main) return undefined;
    if (belongTogether(main, event)) return last;
    // A row with several faults can't be labeled with a single node's event.
    if (!isCompletedBy(main, event) || (main.type === 'fault' && last.moments.length > 1))
      return undefined;
    last.main = i;
    last.at = event.at;
    return last;
  }

  finish(): RunRows {
    for (const [place, row] of this.rows.entries())
      if (!isQuiet(row)) for (const i of row.moments) this.rowOf[i] = place;
    return { rows: this.rows, rowOf: this.rowOf };
  }
}

const isFirstLife = (event: TraceEvent): boolean => event.type === 'start' && event.life === 1;

/**
 * Returns the events in a row that are drawn with a symbol. This is usually just the main event.
 * When several nodes start together for the first time, each start event gets a symbol.
 */
export function findMarks(
  moments: readonly TimelineEvent[],
  { main, moments: own }: MomentRow,
): readonly number[] {
  const event = moments[main]?.event;
  if (!event || !isFirstLife(event)) return [main];
  return own.filter((i) => moments[i]?.event.type === 'start');
}

/** Whether two events are simultaneous and related closely enough to share a row. */
function belongTogether(main: TraceEvent, event: TraceEvent): boolean {
  if (main.at !== event.at) return false;
  if (main.type === 'fault') return event.type === 'fault' && event.phase === main.phase;
  if (main.type === 'invoke') return event.type === 'return' && event.call === main.call;
  return isFirstLife(main) && isFirstLife(event);
}

/** Whether `event` is the outcome of `main`, and can replace it as the row's main event. */
function isCompletedBy(main: TraceEvent, event: TraceEvent): boolean {
  if (main.type === 'save')
    return event.type === 'durable' && event.node === main.node && event.save === main.save;
  if (main.at !== event.at) return false;
  const isFault = main.type === 'fault' && LIFE_EVENTS.includes(event.type);
  return isFault && 'node' in event && main.nodes.includes(event.node);
}

export type RunRows = {
  readonly rows: readonly Row[];
  /** Maps each event index to its row, or to -1 if the event is hidden. */
  readonly rowOf: Int32Array;
};

/** Groups the events that satisfy `isWanted` into diagram rows. */
export function buildRows(
  moments: readonly TimelineEvent[],
  isWanted: (moment: number) => boolean,
  partings: readonly { readonly from: string; readonly moment: number }[] = [],
): RunRows {
  const builder = new RowBuilder(moments);
  for (const [i, moment] of moments.entries()) {
    for (const parting of partings) if (parting.moment === i) builder.addParting(parting.from);
    if (isWanted(i)) builder.add(moment, i);
  }
  return builder.finish();
}
