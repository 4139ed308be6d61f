import type { NodeId, TraceEvent } from '#harness';
import { annotateTrace, type TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { ColorKey, LabView } from '../lab-view.ts';
import type { RecordedRun } from '../run-document.ts';
import { linkEvents, type EventLinks } from './event-links.ts';
import { findMessageKinds } from './message-kinds.ts';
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
  /** The points where other runs diverge from this one. */
  readonly partings: readonly { readonly from: string; readonly moment: number }[];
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

export function createRunHistory(
  { events, partings = [] }: Pick<RecordedRun, 'events' | 'partings'>,
  view: LabView,
): RunHistory {
  const { events: moments, nodes: running } = annotateTrace(events);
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
    partings: partings.map(({ from, event }) => ({
      from,
      moment: findMoment(moments, events[event]),
    })),
  };
}
