import type { Millis, NodeId, TimelineLabels } from '#harness';
import { ArrowIndex } from './arrows.ts';
import { findLaneChanges, type LaneChanges } from './lane-changes.ts';
import { findLandmarks } from './landmarks.ts';
import { REPEATED } from './message-kinds.ts';
import { SILENT_TIMERS } from './place-states.ts';
import { buildRows, findNodeOf, type RunRows } from './rows.ts';
import { memoizeIsShown, type RunHistory } from './run-history.ts';

/** Which nodes and message kinds to hide, and which time range to show. */
export type RunFilter = {
  readonly hiddenNodes: ReadonlySet<NodeId>;
  readonly hiddenKinds: ReadonlySet<string>;
  readonly from: Millis;
  readonly to: Millis;
};

export const DEFAULT_FILTER: RunFilter = {
  hiddenNodes: new Set(),
  hiddenKinds: new Set([REPEATED, SILENT_TIMERS]),
  from: 0,
  to: Infinity,
};

export const NO_FILTER: RunFilter = { ...DEFAULT_FILTER, hiddenKinds: new Set() };

/** A run that has been filtered and arranged into rows for display. */
export type RunModel = RunHistory &
  RunRows & {
    readonly arrows: ArrowIndex;
    readonly laneChanges: LaneChanges;
    /** The rows that keep their labels when zoomed out. See `findLandmarks`. */
    readonly landmarks: readonly number[];
  };

/** Returns a predicate for the events to draw. The filter never hides a violation or its proof. */
function createSelection(
  { moments, nodes, kinds, proof }: RunHistory,
  { hiddenNodes, hiddenKinds, from, to }: RunFilter,
  labels: TimelineLabels,
  revealed: ReadonlySet<number>,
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
    if (event.at < from || event.at > to) return false;
    if (hiddenKinds.has(kinds[i] ?? '') && !revealed.has(i)) return false;
    return !hiddenNodes.has(findNodeOf(event) ?? '');
  };
}

/** @param revealed the events to show even if the filter hides their kind */
export function arrangeRun(
  history: RunHistory,
  filter: RunFilter,
  labels: TimelineLabels,
  revealed: ReadonlySet<number> = new Set(),
): RunModel {
  const { moments, links, partings } = history;
  const nodes = history.nodes.filter((node) => !filter.hiddenNodes.has(node));
  const { rows, rowOf } = buildRows(
    moments,
    createSelection(history, filter, labels, revealed),
    partings,
  );
  const arrows = new ArrowIndex(moments, links, rowOf);
  const laneChanges = findLaneChanges(moments, rowOf, nodes);
  const landmarks = findLandmarks(history, rows);
  return { ...history, nodes, rows, rowOf, arrows, laneChanges, landmarks };
}
