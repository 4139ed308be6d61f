import type { Millis, NodeId, TraceEvent } from '#harness';
import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';

/**
 * What happens at one node in one instant: a message arrives, a save begins, answers leave. The
 * moments of a run are numbered; a row has the numbers of its own.
 */
export type MomentRow = {
  at: Millis;
  /** The one that gives it its text. */
  main: number;
  readonly moments: number[];
};
/** For so long nothing happened that is shown. */
export type QuietRow = { readonly at: Millis; readonly quiet: Millis };
export type Row = MomentRow | QuietRow;

export const isQuiet = (row: Row): row is QuietRow => 'quiet' in row;

/** A quiet time as long as this has a row of its own. */
const MIN_QUIET: Millis = 40;

/** What a fault does to its node at once stands in the row of the fault. */
const LIFE_EVENTS: readonly TraceEvent['type'][] = ['crash', 'torn', 'start', 'pause', 'resume'];

/** Whether the network has lost or kept what was sent: that has a row of its own. */
export const isStopped = ({ outcomes, isCopyHeld }: TimelineEvent): boolean =>
  outcomes.some(({ type }) => type === 'drop' || (type === 'hold' && !isCopyHeld));

class RowBuilder {
  readonly rows: Row[] = [];
  readonly rowOf: Int32Array;
  readonly #moments: readonly TimelineEvent[];
  /** The last row of each node in this instant, and that of its messages that were lost. */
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

  /** The row that an event belongs to, if it is there already. */
  #findRow(event: TraceEvent, i: number): MomentRow | undefined {
    if (event.type === 'send' || event.type === 'save') return this.#current.get(event.node);
    const last = this.rows.at(-1);
    if (!last || isQuiet(last)) return undefined;
    const main = this.#moments[last.main]?.event;
    if (!main) return undefined;
    if (belongTogether(main, event)) return last;
    // Of several faults in a row, none is that of one node.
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

/** The moments of a row that have a mark: one, or the first lives of several nodes. */
export function findMarks(
  moments: readonly TimelineEvent[],
  { main, moments: own }: MomentRow,
): readonly number[] {
  const event = moments[main]?.event;
  if (!event || !isFirstLife(event)) return [main];
  return own.filter((i) => moments[i]?.event.type === 'start');
}

/** Whether two events of one instant are read as one. */
function belongTogether(main: TraceEvent, event: TraceEvent): boolean {
  if (main.at !== event.at) return false;
  if (main.type === 'fault') return event.type === 'fault' && event.phase === main.phase;
  if (main.type === 'invoke') return event.type === 'return' && event.call === main.call;
  return isFirstLife(main) && isFirstLife(event);
}

/** Whether the event says all that a reader wants to know of the one in the row before it. */
function isCompletedBy(main: TraceEvent, event: TraceEvent): boolean {
  if (main.type === 'save')
    return event.type === 'durable' && event.node === main.node && event.save === main.save;
  if (main.at !== event.at) return false;
  const isFault = main.type === 'fault' && LIFE_EVENTS.includes(event.type);
  return isFault && 'node' in event && main.nodes.includes(event.node);
}

export type RunRows = {
  readonly rows: readonly Row[];
  /** The row of each moment; -1: it is not shown. */
  readonly rowOf: Int32Array;
};

/** The rows of a diagram, for the moments that are shown. */
export function buildRows(
  moments: readonly TimelineEvent[],
  isWanted: (moment: number) => boolean,
): RunRows {
  const builder = new RowBuilder(moments);
  for (const [i, moment] of moments.entries()) if (isWanted(i)) builder.add(moment, i);
  return builder.finish();
}
