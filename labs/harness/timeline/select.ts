import type { Millis, NodeId } from '../env.ts';
import { followTrace, type TimelineEvent } from './history.ts';
import { isEventOfRow, type TraceEvent } from '../world/trace.ts';

/** Selects the part of a trace that a timeline shows. */
export type TraceSelection = {
  readonly from?: Millis;
  readonly to?: Millis;
  /** Show only these nodes and their messages. Defaults to all nodes active in the window. */
  readonly nodes?: readonly NodeId[];
  /** How many events to show before and after `at`. Defaults to a window at the first failure. */
  readonly around?: { readonly at: Millis; readonly before: number; readonly after: number };
  /** The events to show. Faults, notes, restarts, violations and proofs are always shown. */
  readonly focus?: (event: TraceEvent) => boolean;
  /** Events to show even if they are outside `around` or don't match `focus`. */
  readonly pins?: (event: TraceEvent) => boolean;
  /** Before this time, the trace contains only some of the run's events. */
  readonly completeFrom?: Millis;
};

/** Omitted events. If `isPartial`, the trace is incomplete there and the count is unknown. */
export type Gap = { readonly eventCount: number; readonly ms: Millis; readonly isPartial: boolean };
export type TimelineEntry = TimelineEvent | Gap;
export const isGap = (entry: TimelineEntry): entry is Gap => 'eventCount' in entry;

/** The nodes involved in an event. */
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

/** A list has one line per event, and a diagram has one column per node. */
export type TimelineForm = 'diagram' | 'list';

/**
 * Whether a diagram can draw a message event when one endpoint is hidden. Sends are drawn at the
 * sender, deliveries at the recipient, and drops at whichever endpoint is visible.
 */
function hasColumn({ event, fates }: TimelineEvent, nodes: readonly NodeId[]): boolean {
  const lost = fates.some(({ type }) => type === 'drop');
  if (event.type === 'send') return lost || nodes.includes(event.node);
  if (event.type === 'deliver') return nodes.includes(event.node);
  return event.type !== 'release' || nodes.includes(event.to);
}

/** Whether to show an event for these nodes. Failures and global events are always shown. */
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

/** Marks the events that proofs cite. A row without an event matches by node and time. */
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

/** If a proof row matches a burst of events, show only this many at each end. */
const BURST_EDGE = 12;

/** Returns the events in the selected window, plus proof events from anywhere in the trace. */
function selectWindow(
  moments: readonly TimelineEvent[],
  selection: TraceSelection,
): TimelineEvent[] {
  const { from = 0, to = Number.POSITIVE_INFINITY } = selection;
  const failure = moments.find(isFailure);
  const whole = failure === undefined || selection.from !== undefined || selection.to !== undefined;
  const defaultWindow = whole ? undefined : { at: failure.event.at, before: 25, after: 4 };
  const around = selection.around ?? defaultWindow;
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

/** Adds back the starts, crashes and pauses of active nodes within the range that is shown. */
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

/** Idle periods of at least this length are shown as a gap. */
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
    // Use a threshold that is longer than the interval between the rows of one message.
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

/** Merges each `save` with its `durable` event if nothing comes between them. */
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
  /** The requested nodes, or else the nodes that appear in `entries`, in start order. */
  readonly nodes: readonly NodeId[];
  /** The nodes that were excluded by `TraceSelection.nodes`. */
  readonly hiddenNodes: readonly NodeId[];
};

/** Reduces a trace to the entries that a timeline shows. */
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
