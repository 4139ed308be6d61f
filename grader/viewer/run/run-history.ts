import type { NodeId, TraceEvent } from '#harness';
import { annotateTrace, type TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { ColourKey, LabView } from '../lab-view.ts';
import type { RecordedRun } from '../run-document.ts';
import { linkEvents, type EventLinks } from './event-links.ts';
import { findMessageKinds } from './message-kinds.ts';
import { findProof, type ProofMoment } from './proof.ts';

/** What happened in a run, and what led to what. Its moments are numbered. */
export type RunHistory = {
  readonly moments: readonly TimelineEvent[];
  readonly nodes: readonly NodeId[];
  /** They were sent messages, but never ran. A majority may need them all the same. */
  readonly absentNodes: readonly NodeId[];
  readonly links: EventLinks;
  /** What each moment carries, if it carries a message. */
  readonly kinds: readonly (string | undefined)[];
  /** What each moment belongs to: it gives it its colour. */
  readonly colours: readonly (ColourKey | undefined)[];
  readonly proof: readonly ProofMoment[];
  /** Where other runs went another way. */
  readonly partings: readonly { readonly from: string; readonly moment: number }[];
};

/** All that take part: a node that the storyteller plays sends messages, but never starts. */
function findNodes(moments: readonly TimelineEvent[], known: readonly NodeId[]): NodeId[] {
  const nodes = new Set(known);
  for (const { event } of moments) if (event.type === 'send' && event.forged) nodes.add(event.node);
  return [...nodes];
}

/** A short run leaves out the nodes that it can do without. */
function findAbsentNodes(moments: readonly TimelineEvent[], known: readonly NodeId[]): NodeId[] {
  const absent = new Set<NodeId>();
  for (const { event } of moments)
    if (event.type === 'drop' && event.why === 'no-such-node') absent.add(event.to);
  return [...absent].filter((node) => !known.includes(node)).toSorted();
}

/** The moment of an event. What the network did with a message belongs to that of its sending. */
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
    colours: moments.map(({ event }) => paint(event)),
    proof: findProof(moments),
    partings: partings.map(({ from, event }) => ({
      from,
      moment: findMoment(moments, events[event]),
    })),
  };
}
