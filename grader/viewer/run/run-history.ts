import type { NodeId, TimelineLabels, TraceEvent } from '#harness';
import { isShown } from '../../../labs/harness/timeline/describe.ts';
import { annotateTrace, type TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { ColorKey, LabView } from '../lab-view.ts';
import type { Parting, RecordedRun } from '../run-document.ts';
import { linkEvents, NONE, type EventLinks } from './event-links.ts';
import { findMessageKinds } from './message-kinds.ts';
import { placeStates, type PlacedStates } from './place-states.ts';
import { findProof, type ProofMoment } from './proof.ts';

/**
 * A run's events and the facts derived from them, before filtering. Throughout the viewer, a
 * *moment* is an annotated trace event, usually referred to by its index in `moments`.
 */
export type RunHistory = {
  readonly moments: readonly TimelineEvent[];
  readonly nodes: readonly NodeId[];
  /** Nodes that were sent messages but never started. They still count toward the cluster size. */
  readonly absentNodes: readonly NodeId[];
  readonly links: EventLinks;
  /** Each event's message kind, if it involves a message. */
  readonly kinds: readonly (string | undefined)[];
  /** Each event's color key. */
  readonly colors: readonly (ColorKey | undefined)[];
  readonly proof: readonly ProofMoment[];
  /** For each event, the index of the state of memory that its turn led to, or NONE. */
  readonly stateOf: readonly number[];
  /** Each node's start events. */
  readonly starts: ReadonlyMap<NodeId, readonly number[]>;
  /** The points where other runs diverge from this one. */
  readonly partings: readonly (Omit<Parting, 'event'> & { readonly moment: number })[];
};

/** Lists all nodes, including scripted peers, which send messages but have no start event. */
function findNodes(moments: readonly TimelineEvent[], known: readonly NodeId[]): NodeId[] {
  const nodes = new Set(known);
  for (const { event } of moments) if (event.type === 'send' && event.forged) nodes.add(event.node);
  return [...nodes];
}

/** Finds recipients that never started, such as nodes that shrinking removed. */
function findAbsentNodes(moments: readonly TimelineEvent[], known: readonly NodeId[]): NodeId[] {
  const absent = new Set<NodeId>();
  for (const { event } of moments)
    if (event.type === 'drop' && event.why === 'no-such-node') absent.add(event.to);
  return [...absent].filter((node) => !known.includes(node)).toSorted();
}

/**
 * Finds a trace event's index in `moments`. Network outcomes are merged into their send events, so
 * those are matched by time instead.
 */
function findMoment(moments: readonly TimelineEvent[], event: TraceEvent | undefined): number {
  const exact = moments.findIndex((moment) => moment.event === event);
  return exact < 0 ? moments.findIndex((moment) => moment.event.at >= (event?.at ?? 0)) : exact;
}

/** Memoizes `isShown` for probes, where the result depends only on the probe's name. */
export function memoizeIsShown(labels: TimelineLabels): (event: TraceEvent) => boolean {
  const isDescribed = isShown(labels);
  const probes = new Map<string, boolean>();
  return (event) => {
    if (event.type !== 'probe') return isDescribed(event);
    const known = probes.get(event.name) ?? isDescribed(event);
    probes.set(event.name, known);
    return known;
  };
}

/** Returns `stateOf` by moment. The moments are the events, except for those that were merged. */
function alignStates(moments: readonly TimelineEvent[], placed: PlacedStates): number[] {
  if (placed.stateOf.length === 0) return [];
  let next = 0;
  return moments.map(({ event }) => {
    next = placed.events.indexOf(event, next) + 1;
    return placed.stateOf[next - 1] ?? NONE;
  });
}

function findStarts(moments: readonly TimelineEvent[]): Map<NodeId, number[]> {
  const starts = new Map<NodeId, number[]>();
  for (const [i, { event }] of moments.entries())
    if (event.type === 'start') starts.set(event.node, [...(starts.get(event.node) ?? []), i]);
  return starts;
}

export function createRunHistory(run: RecordedRun, view: LabView): RunHistory {
  const { events, partings = [] } = run;
  const placed = placeStates(run, memoizeIsShown(view.labels));
  const { events: moments, nodes: running } = annotateTrace(placed.events);
  const nodes = findNodes(moments, running);
  const links = linkEvents(moments.map(({ event }) => event));
  const paint = view.createPainter();
  return {
    moments,
    nodes,
    absentNodes: findAbsentNodes(moments, nodes),
    links,
    kinds: findMessageKinds(moments, links, view),
    colors: moments.map(({ event }) => paint(event)),
    proof: findProof(moments),
    stateOf: alignStates(moments, placed),
    starts: findStarts(moments),
    partings: partings.map(({ event, ...parting }) => ({
      ...parting,
      moment: findMoment(moments, events[event]),
    })),
  };
}
