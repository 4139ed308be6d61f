import type { Millis, NodeId, TimelineLabels, TraceEvent } from '#harness';
import { isShown } from '../../../labs/harness/timeline/describe.ts';
import { ArrowIndex } from './arrows.ts';
import { findLaneChanges, type LaneChanges } from './lane-changes.ts';
import { findLandmarks } from './landmarks.ts';
import { REPEATED } from './message-kinds.ts';
import { buildRows, findNodeOf, type RunRows } from './rows.ts';
import type { RunHistory } from './run-history.ts';

/** Which nodes and message kinds to hide, and which time range to show. */
export type RunFilter = {
  readonly hiddenNodes: ReadonlySet<NodeId>;
  readonly hiddenKinds: ReadonlySet<string>;
  readonly from: Millis;
  readonly to: Millis;
};

export const DEFAULT_FILTER: RunFilter = {
  hiddenNodes: new Set(),
  hiddenKinds: new Set([REPEATED]),
  from: 0,
  to: Infinity,
};

/** A run that has been filtered and arranged into rows for display. */
export type RunModel = RunHistory &
  RunRows & {
    readonly arrows: ArrowIndex;
    readonly laneChanges: LaneChanges;
    /** The rows that keep their labels when zoomed out. See `findLandmarks`. */
    readonly landmarks: readonly number[];
  };

/** Memoizes `isShown` for probes, where the result depends only on the probe's name. */
function memoizeIsShown(labels: TimelineLabels): (event: TraceEvent) => boolean {
  const isDescribed = isShown(labels);
  const probes = new Map<string, boolean>();
  return (event) => {
    if (event.type !== 'probe') return isDescribed(event);
    const known = probes.get(event.name) ?? isDescribed(event);
    probes.set(event.name, known);
    return known;
  };
}

/** Returns a predicate for the events to draw. The filter never hides a violation or its proof. */
function createSelection(
  { moments, nodes, kinds, proof }: RunHistory,
  { hiddenNodes, hiddenKinds, from, to }: RunFilter,
  labels: TimelineLabels,
): (moment: number) => boolean {
  const isDescribed = memoizeIsShown(labels);
  const proves = new Set(proof.map(({ moment }) => moment));
  return (i) => {
    const event = moments[i]?.event;
    // Skip `release` events, since the delivery already shows that a held message was released.
    // Also skip dropped messages whose recipient isn't in this run.
    if (!event || event.type === 'release' || !isDescribed(event)) return false;
    if (event.type === 'drop' && !nodes.includes(event.to)) return false;
    if (event.type === 'violation' || proves.has(i)) return true;
    if (event.at < from || event.at > to || hiddenKinds.has(kinds[i] ?? '')) return false;
    return !hiddenNodes.has(findNodeOf(event) ?? '');
  };
}

export function arrangeRun(
  history: RunHistory,
  filter: RunFilter,
  labels: TimelineLabels,
): RunModel {
  const { moments, links, partings } = history;
  const nodes = history.nodes.filter((node) => !filter.hiddenNodes.has(node));
  const { rows, rowOf } = buildRows(moments, createSelection(history, filter, labels), partings);
  const arrows = new ArrowIndex(moments, links, rowOf);
  const laneChanges = findLaneChanges(moments, rowOf, nodes);
  const landmarks = findLandmarks(history, rows);
  return { ...history, nodes, rows, rowOf, arrows, laneChanges, landmarks };
}
