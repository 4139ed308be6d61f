import type { Millis, NodeId } from '../env.ts';
import { followTrace, type TimelineEvent } from './history.ts';
import { isEventOfRow, type TraceEvent } from '../world/trace.ts';

/** Which part of a trace is shown. */
export type TraceSelection = {
  readonly from?: Millis;
  readonly to?: Millis;
  /**
   * What happens at these nodes, and what they send and are sent.
   * Undefined: all that do anything in the window.
   */
  readonly nodes?: readonly NodeId[];
  /**
   * So many events up to this moment, and so many after
   * it. Undefined: around the first violation or bug.
   */
  readonly around?: { readonly at: Millis; readonly before: number; readonly after: number };
  /**
   * The events that matter. Faults, notes, lives of nodes, violations and their proofs always do.
   */
  readonly focus?: (event: TraceEvent) => boolean;
  /** Events that are shown like those of a proof, however far from `around` or out of `focus`. */
  readonly pins?: (event: TraceEvent) => boolean;
  /** Before this time, the trace has only some of the events of its run. */
  readonly completeFrom?: Millis;
};

/** `isPartial`: the trace itself lacks events there, so their number is not known. */
export type Gap = { readonly eventCount: number; readonly ms: Millis; readonly isPartial: boolean };
export type TimelineEntry = TimelineEvent | Gap;
export const isGap = (entry: TimelineEntry): entry is Gap => 'eventCount' in entry;

/** The nodes at which, or between which, an event happens. */
function nodesInEvent(event: TraceEvent): readonly NodeId[] {
  switch (event.type) {
    case 'send':
      return [event.node, event.to];
    case 'deliver':
      return [event.from, event.node];
    case 'drop':
    case 'hold':
    case 'release':
    case 'tamper':
      return [event.from, event.to];
    case 'fault':
      return event.nodes;
    case 'calm':
    case 'note':
      return [];
    default:
      return [event.node];
  }
}

const LIFE_EVENTS = ['start', 'crash', 'torn', 'pause', 'resume'];
const ALWAYS_SHOWN = [...LIFE_EVENTS, 'fault', 'calm', 'note', 'bug', 'violation'];

function isImportant({ event, isProof }: TimelineEvent, { focus, pins }: TraceSelection): boolean {
  return isProof || !focus || ALWAYS_SHOWN.includes(event.type) || focus(event) || !!pins?.(event);
}

/** A list has a line for whatever happens; a diagram has a column for each node shown. */
export type TimelineForm = 'diagram' | 'list';

/**
 * Whether a diagram has a place for an event between two nodes, if one of them has no column. An
 * arrival stands where it arrives, a sending where it is sent; a loss stands at the end shown.
 */
function hasColumn({ event, fates }: TimelineEvent, nodes: readonly NodeId[]): boolean {
  const lost = fates.some(({ type }) => type === 'drop');
  if (event.type === 'send') return lost || nodes.includes(event.node);
  if (event.type === 'deliver') return nodes.includes(event.node);
  return event.type !== 'release' || nodes.includes(event.to);
}

/** Violations are always shown, and what happens to the world. */
function concernsNodes(
  moment: TimelineEvent,
  nodes: readonly NodeId[],
  form: TimelineForm,
): boolean {
  const { event } = moment;
  if (event.type === 'violation' || event.type === 'bug') return true;
  const own = nodesInEvent(event);
  const concerns = own.length === 0 || own.some((node) => nodes.includes(node));
  return concerns && (form === 'list' || hasColumn(moment, nodes));
}

const isFailure = ({ event }: TimelineEvent): boolean =>
  event.type === 'violation' || event.type === 'bug';

/** Marks the event that each proof row cites. An uncited row marks all of its node's instant. */
function markProofs(moments: readonly TimelineEvent[]): void {
  const rows = moments.flatMap(({ event }) => (event.type === 'violation' ? event.proof : []));
  for (const moment of moments) {
    const { event } = moment;
    const isFirstStart = event.type === 'start' && event.life === 1;
    moment.isProof =
      event.type !== 'violation' &&
      rows.some((row) => isEventOfRow(row, event) && (row.event !== undefined || !isFirstStart));
  }
}

/** An uncited row may mark a burst of events. This many are shown at each end of it. */
const BURST_EDGE = 12;

/**
 * The moments in the window, oldest first, and those that prove its violations, wherever they are.
 */
function selectWindow(
  moments: readonly TimelineEvent[],
  selection: TraceSelection,
): TimelineEvent[] {
  const { from = 0, to = Number.POSITIVE_INFINITY } = selection;
  const failure = moments.find(isFailure);
  const whole = failure === undefined || selection.from !== undefined || selection.to !== undefined;
  const unsaid = whole ? undefined : { at: failure.event.at, before: 25, after: 4 };
  const around = selection.around ?? unsaid;
  const wanted = moments.filter(
    (moment) =>
      moment.isProof ||
      (moment.event.at >= from && moment.event.at <= to && isImportant(moment, selection)),
  );
  if (!around) return wanted;
  const after = wanted.findIndex(({ event }) => event.at > around.at);
  const middle = after < 0 ? wanted.length : after;
  const [first, last] = [middle - around.before, middle + around.after];
  const isInWindow = (i: number): boolean => i >= first && i < last;
  const turns = wanted.map(({ event }) => `${'node' in event && event.node} ${event.at}`);
  const isAmidBurst = (i: number): boolean =>
    turns[i - BURST_EDGE] === turns[i] && turns[i + BURST_EDGE] === turns[i];
  return wanted.filter(
    (moment, i) =>
      (moment.isProof && !isAmidBurst(i)) ||
      isFailure(moment) ||
      isInWindow(i) ||
      selection.pins?.(moment.event),
  );
}

/**
 * Between the first and the last that are shown, the lives of
 * the nodes that do anything are never left out.
 */
function addLifeEvents(
  all: readonly TimelineEvent[],
  kept: readonly TimelineEvent[],
): readonly TimelineEvent[] {
  const [first, last] = [kept[0], kept.at(-1)];
  if (!first || !last) return kept;
  const [shown, from, to] = [new Set(kept), all.indexOf(first), all.lastIndexOf(last)];
  const busy = new Set(kept.flatMap(({ event }) => nodesInEvent(event)));
  return all.filter((moment, i) => {
    const { event } = moment;
    const lives = LIFE_EVENTS.includes(event.type) && 'node' in event && busy.has(event.node);
    return shown.has(moment) || (lives && i > from && i < to);
  });
}

/** A quiet time as long as this is worth a line. */
const MIN_QUIET_GAP: Millis = 1000;

function addGaps(
  all: readonly TimelineEvent[],
  kept: readonly TimelineEvent[],
  completeFrom = 0,
): TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  const shown = new Set(kept);
  let missing = 0;
  let last = all[0]?.event.at ?? 0;
  const gap = (until: Millis): void => {
    const isPartial = last < completeFrom && until > last;
    // The rows of one message lie closer together than this.
    if (missing > 0 || until - last >= (isPartial ? MIN_QUIET_GAP / 10 : MIN_QUIET_GAP))
      entries.push({ eventCount: missing, ms: until - last, isPartial });
    missing = 0;
  };
  for (const moment of all) {
    const { at } = moment.event;
    if (!shown.has(moment)) {
      missing++;
      continue;
    }
    gap(at);
    entries.push(moment);
    last = at;
  }
  gap(missing > 0 ? (all.at(-1)?.event.at ?? last) : last);
  return entries;
}

/** A save that nothing interrupted is one row. */
function mergeSaves(entries: readonly TimelineEntry[]): TimelineEntry[] {
  return entries.filter((entry, i) => {
    const next = entries[i + 1];
    if (isGap(entry) || !next || isGap(next) || entry.event.type !== 'save') return true;
    const { save, node } = entry.event;
    return next.event.type !== 'durable' || next.event.save !== save || next.event.node !== node;
  });
}

export type SelectedTrace = {
  readonly entries: readonly TimelineEntry[];
  /**
   * Those asked for, or those that do anything in what
   * is shown, in the order in which they started.
   */
  readonly nodes: readonly NodeId[];
  /** The nodes of the world that were not asked for, though others were. */
  readonly hiddenNodes: readonly NodeId[];
};

/** Cuts a trace to the part that is to be shown. */
export function selectEntries(
  events: readonly TraceEvent[],
  selection: TraceSelection,
  form: TimelineForm = 'diagram',
): SelectedTrace {
  const { events: moments, nodes: known } = followTrace(events);
  const asked = selection.nodes;
  markProofs(moments);
  const own = asked ? moments.filter((moment) => concernsNodes(moment, asked, form)) : moments;
  const kept = addLifeEvents(own, selectWindow(own, selection));
  const doing = kept.filter(({ event }) => event.type !== 'fault');
  const busy = new Set(doing.flatMap(({ event }) => nodesInEvent(event)));
  const nodes = asked ?? known.filter((node) => busy.has(node));
  const hiddenNodes = asked ? known.filter((node) => !nodes.includes(node)) : [];
  return { entries: mergeSaves(addGaps(own, kept, selection.completeFrom)), nodes, hiddenNodes };
}
