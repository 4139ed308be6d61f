import { createNewsFilter, type NodeId, type TraceEvent } from '#harness';

export type EventPredicate = (event: TraceEvent) => boolean;

/**
 * Selects the events in the timeline of a *play*, a demo run whose outcome the student predicts.
 * Violations and exceptions are always shown. A range is bounded by events rather than times,
 * because timing depends on the program.
 * @example focus: { nodes: ['c1', 'c2'], hide: ['send'] }
 */
export type PlayFocus = {
  /** Only these nodes have a column. Their messages to and from other nodes are still shown. */
  readonly nodes?: readonly NodeId[];
  /** Hides everything before the first matching event. */
  readonly from?: EventPredicate;
  /** Ends the timeline at the first matching event once the outcome has been decided. */
  readonly until?: EventPredicate;
  /** Ranges to hide: the events between the first `after` and the next `before`. */
  readonly skip?: readonly { readonly after: EventPredicate; readonly before: EventPredicate }[];
  /**
   * Events to hide, by type or predicate. Hiding a `send` also hides the message's other events.
   * `repeat` matches a message that its sender has already sent to the same node.
   */
  readonly hide?: readonly (TraceEvent['type'] | 'repeat' | EventPredicate)[];
  /** Exceptions to `hide`. */
  readonly keep?: readonly EventPredicate[];
};

/** The indexes of the first and last events of a hidden range. */
type IndexRange = readonly [first: number, last: number];

/** Finds the ranges to hide. A range whose boundary event never occurs hides nothing. */
function findSkippedRanges(
  { from, until, skip = [] }: PlayFocus,
  events: readonly TraceEvent[],
  outcomeIndex: number,
): IndexRange[] {
  const indexOf = (test: EventPredicate | undefined, startIndex: number): number =>
    events.findIndex((event, i) => i >= startIndex && test?.(event) === true);
  const end = outcomeIndex < 0 ? -1 : indexOf(until, outcomeIndex);
  const gaps = skip.flatMap(({ after, before }): IndexRange[] => {
    const start = indexOf(after, 0);
    return start < 0 ? [] : [[start + 1, indexOf(before, start + 1) - 1]];
  });
  return [[0, indexOf(from, 0) - 1], ...gaps, ...(end < 0 ? [] : [[end + 1, Infinity] as const])];
}

/** Events that are shown even in a hidden range, because later rows depend on them. */
const isContextEvent = (event: TraceEvent): boolean =>
  ['fault', 'crash', 'pause', 'resume', 'note'].includes(event.type) ||
  (event.type === 'start' && event.life > 1); // A restart.

/** Returns the node in whose column the event is drawn. */
function findColumn(event: TraceEvent): NodeId | undefined {
  if ('node' in event) return event.node;
  if (!('to' in event)) return undefined;
  const isAtArrival =
    event.type === 'release' || (event.type === 'drop' && event.why === 'node-down');
  return isAtArrival ? event.to : event.from;
}

function createHidePredicate(
  { hide = [], keep = [] }: PlayFocus,
  events: readonly TraceEvent[],
): EventPredicate {
  const isNotRepeat = hide.includes('repeat') ? createNewsFilter(events) : () => true;
  const isKept: EventPredicate = (event) => keep.some((test) => test(event));
  const matchesHide: EventPredicate = (event) =>
    !isNotRepeat(event) ||
    hide.some((matcher) => (typeof matcher === 'string' ? matcher === event.type : matcher(event)));
  const hiddenMessageIds = new Set<unknown>(
    events.flatMap((event) =>
      event.type === 'send' && matchesHide(event) && !isKept(event) ? [event.id] : [],
    ),
  );
  return (event) =>
    !isKept(event) && (matchesHide(event) || ('id' in event && hiddenMessageIds.has(event.id)));
}

/** Returns the events to show. `outcomeIndex` is the index of the deciding event, or -1. */
export function applyFocus(
  focus: PlayFocus | undefined,
  events: readonly TraceEvent[],
  outcomeIndex: number,
): TraceEvent[] {
  if (!focus) return [...events];
  const ranges = findSkippedRanges(focus, events, outcomeIndex);
  const isHidden = createHidePredicate(focus, events);
  const shownSendIds = new Set<number>();
  return events.filter((event, i) => {
    const column = findColumn(event);
    const isSkipped = ranges.some(([first, last]) => i >= first && i <= last);
    // A network event, such as a drop, is drawn next to the message's send event. If the send is
    // hidden, hide the network event too.
    const isOrphan = 'from' in event && event.type !== 'deliver' && !shownSendIds.has(event.id);
    const isInFocus =
      (column === undefined || !focus.nodes || focus.nodes.includes(column)) &&
      (!isSkipped || isContextEvent(event)) &&
      !isOrphan &&
      !isHidden(event);
    const isShown = isInFocus || ['violation', 'bug'].includes(event.type); // 'bug': an exception
    if (isShown && event.type === 'send') shownSendIds.add(event.id);
    return isShown;
  });
}
