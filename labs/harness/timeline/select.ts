import type { Millis, NodeId } from '../env.ts';
import { annotateTrace, type TimelineEvent } from './history.ts';
import { isEventOfRow, type TraceEvent } from '../world/trace.ts';

/** Selects the part of a trace that a timeline shows. */
export type TraceSelection = {
  readonly from?: Millis;
  readonly to?: Millis;
  /** Show only these nodes and their messages. Defaults to all nodes active in the window. */
  readonly nodes?: readonly NodeId[];
  /** How many events to show before and after `at`. Defaults to a window at the first failure. */
  readonly around?: { readonly at: Millis; readonly before: number; readonly after: number };
  /** The events to show. Faults, notes, restarts, violations and their evidence always appear. */
  readonly focus?: (event: TraceEvent) => boolean;
  /** Events to show even if they are outside `around` or don't match `focus`. */
  readonly pins?: (event: TraceEvent) => boolean;
  /** Show every print, or every one in the window, without counting it toward `around`. */
  readonly showsAllPrints?: boolean | 'in-window';
  /** Before this time, the trace contains only some of the run's events. */
  readonly completeFrom?: Millis;
};

/** Omitted events. If `isPartial`, the trace is incomplete there and the count is unknown. */
export type Gap = { readonly eventCount: number; readonly ms: Millis; readonly isPartial: boolean };
export type TimelineEntry = TimelineEvent | Gap;
export const isGap = (entry: TimelineEntry): entry is Gap => 'eventCount' in entry;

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

const LIFECYCLE_EVENTS = ['start', 'crash', 'torn', 'pause', 'resume']; // torn: a crash mid-save.
const ALWAYS_SHOWN = [...LIFECYCLE_EVENTS, 'fault', 'calm', 'note', 'bug', 'violation'];

function isImportant({ event, isProof }: TimelineEvent, { focus, pins }: TraceSelection): boolean {
  return isProof || !focus || ALWAYS_SHOWN.includes(event.type) || focus(event) || !!pins?.(event);
}

/** A list has one line per event, and a diagram has one column per node. */
export type TimelineForm = 'diagram' | 'list';

/**
 * Whether a diagram can draw a message event when one endpoint is hidden. Sends are drawn at the
 * sender, deliveries at the recipient, and drops at whichever endpoint is visible.
 */
function hasColumn({ event, outcomes }: TimelineEvent, nodes: readonly NodeId[]): boolean {
  const lost = outcomes.some(({ type }) => type === 'drop');
  if (event.type === 'send') return lost || nodes.includes(event.node);
  if (event.type === 'deliver') return nodes.includes(event.node);
  return event.type !== 'release' || nodes.includes(event.to);
}

/** Whether to show an event for these nodes. Failures and global events are always shown. */
function concernsNodes(item: TimelineEvent, nodes: readonly NodeId[], form: TimelineForm): boolean {
  const { event } = item;
  if (event.type === 'violation' || event.type === 'bug') return true;
  const involved = nodesInEvent(event);
  const isRelevant = involved.length === 0 || involved.some((node) => nodes.includes(node));
  return isRelevant && (form === 'list' || hasColumn(item, nodes));
}

const isFailure = ({ event }: TimelineEvent): boolean =>
  event.type === 'violation' || event.type === 'bug';

/** Sets `isProof` on the events that a rule violation cites as evidence (its *proof*). */
function markEvidence(items: readonly TimelineEvent[]): void {
  const cited = items.flatMap(({ event }) => (event.type === 'violation' ? event.proof : []));
  for (const item of items) {
    const { event } = item;
    const isFirstStart = event.type === 'start' && event.life === 1;
    item.isProof =
      event.type !== 'violation' &&
      cited.some((row) => isEventOfRow(row, event) && (row.event !== undefined || !isFirstStart));
  }
}

/** If a node has many events at one timestamp, show evidence only among the first and last 12. */
const BURST_EDGE = 12;

/** Returns the events in the selected window, plus evidence from anywhere in the trace. */
function selectWindow(items: readonly TimelineEvent[], selection: TraceSelection): TimelineEvent[] {
  const { from = 0, to = Number.POSITIVE_INFINITY } = selection;
  const failure = items.find(isFailure);
  const showsAll =
    failure === undefined || selection.from !== undefined || selection.to !== undefined;
  const defaultWindow = showsAll ? undefined : { at: failure.event.at, before: 25, after: 4 };
  const around = selection.around ?? defaultWindow;
  const candidates = items.filter(
    (item) =>
      item.isProof ||
      (item.event.at >= from && item.event.at <= to && isImportant(item, selection)),
  );
  if (!around) return candidates;
  const isExtra = ({ event }: TimelineEvent) => selection.showsAllPrints && event.type === 'say';
  const counted = candidates.filter((item) => !isExtra(item));
  const kept = new Set(selectAround(counted, around, selection));
  // Go by position rather than by time, since a handler's prints precede the events that it causes.
  const [start, end] = findWindow(counted, around);
  const [first, last] = [counted[start - 1], counted[end]].map((item) =>
    item ? candidates.indexOf(item) : undefined,
  );
  const isPrintShown = (i: number): boolean =>
    selection.showsAllPrints === true || (i > (first ?? -1) && i < (last ?? Infinity));
  return candidates.filter((item, i) => (isExtra(item) ? isPrintShown(i) : kept.has(item)));
}

type Around = NonNullable<TraceSelection['around']>;

/** Returns the index of the window's first event, and of the first event after the window. */
function findWindow(items: readonly TimelineEvent[], around: Around): [start: number, end: number] {
  const firstLater = items.findIndex(({ event }) => event.at > around.at);
  const center = firstLater < 0 ? items.length : firstLater;
  return [center - around.before, center + around.after];
}

function selectAround(
  candidates: readonly TimelineEvent[],
  around: Around,
  selection: TraceSelection,
): TimelineEvent[] {
  const [start, end] = findWindow(candidates, around);
  const isInWindow = (i: number): boolean => i >= start && i < end;
  const burstKeys = candidates.map(({ event }) => `${'node' in event && event.node} ${event.at}`);
  const isAmidBurst = (i: number): boolean =>
    burstKeys[i - BURST_EDGE] === burstKeys[i] && burstKeys[i + BURST_EDGE] === burstKeys[i];
  return candidates.filter(
    (item, i) =>
      (item.isProof && !isAmidBurst(i)) ||
      isFailure(item) ||
      isInWindow(i) ||
      selection.pins?.(item.event),
  );
}

/** Adds back the starts, crashes and pauses of active nodes within the range that is shown. */
function addLifecycleEvents(
  all: readonly TimelineEvent[],
  kept: readonly TimelineEvent[],
): readonly TimelineEvent[] {
  const [first, last] = [kept[0], kept.at(-1)];
  if (!first || !last) return kept;
  const [shown, from, to] = [new Set(kept), all.indexOf(first), all.lastIndexOf(last)];
  const active = new Set(kept.flatMap(({ event }) => nodesInEvent(event)));
  return all.filter((item, i) => {
    const { event } = item;
    const isLifecycleEvent =
      LIFECYCLE_EVENTS.includes(event.type) && 'node' in event && active.has(event.node);
    return shown.has(item) || (isLifecycleEvent && i > from && i < to);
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
  let omitted = 0;
  let lastShownAt = all[0]?.event.at ?? 0;
  const addGap = (until: Millis): void => {
    const isPartial = lastShownAt < completeFrom && until > lastShownAt;
    // Where the trace is incomplete, use a lower threshold that still exceeds a message's latency.
    if (omitted > 0 || until - lastShownAt >= (isPartial ? MIN_QUIET_GAP / 10 : MIN_QUIET_GAP))
      entries.push({ eventCount: omitted, ms: until - lastShownAt, isPartial });
    omitted = 0;
  };
  for (const item of all) {
    const { at } = item.event;
    if (!shown.has(item)) {
      omitted++;
      continue;
    }
    addGap(at);
    entries.push(item);
    lastShownAt = at;
  }
  addGap(omitted > 0 ? (all.at(-1)?.event.at ?? lastShownAt) : lastShownAt);
  return entries;
}

/** Omits a `save` that is directly followed by its `durable` event, so the two take one row. */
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
  const { events: items, nodes: allNodes } = annotateTrace(events);
  const requested = selection.nodes;
  markEvidence(items);
  const relevant = requested ? items.filter((item) => concernsNodes(item, requested, form)) : items;
  const kept = addLifecycleEvents(relevant, selectWindow(relevant, selection));
  const nonFaults = kept.filter(({ event }) => event.type !== 'fault');
  const active = new Set(nonFaults.flatMap(({ event }) => nodesInEvent(event)));
  const nodes = requested ?? allNodes.filter((node) => active.has(node));
  const hiddenNodes = requested ? allNodes.filter((node) => !nodes.includes(node)) : [];
  return {
    entries: mergeSaves(addGaps(relevant, kept, selection.completeFrom)),
    nodes,
    hiddenNodes,
  };
}
