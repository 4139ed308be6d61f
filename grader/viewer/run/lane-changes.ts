import type { NodeId } from '#harness';
import type { LaneState, TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import { findLastUpTo } from './find-last.ts';

/** A node's new state, such as up, down or saving, and the row where it begins. */
export type LaneChange = { readonly row: number; readonly state: LaneState };
export type LaneChanges = ReadonlyMap<NodeId, readonly LaneChange[]>;

/** Lists each node's state changes in row order. */
export function findLaneChanges(
  moments: readonly TimelineEvent[],
  rowOf: Int32Array,
  nodes: readonly NodeId[],
): LaneChanges {
  const changes = new Map<NodeId, LaneChange[]>(nodes.map((node) => [node, []]));
  let lanes: TimelineEvent['lanes'] | undefined;
  let row = 0;
  for (const [i, { event, lanes: now }] of moments.entries()) {
    row = Math.max(row, rowOf[i] ?? 0);
    if (now === lanes) continue;
    // The first event initializes every lane. After that, a node's event affects only its own lane.
    const changed = lanes && 'node' in event ? [event.node] : nodes;
    lanes = now;
    for (const node of changed) {
      const own = changes.get(node);
      const state = now.get(node) ?? 'down';
      if (own && own.at(-1)?.state !== state) own.push({ row, state });
    }
  }
  return changes;
}

/** Returns the change in effect at row `first`, and all later ones through row `last`. */
export function selectChanges(
  changes: readonly LaneChange[],
  first: number,
  last: number,
): readonly LaneChange[] {
  const findChange = (row: number): number => findLastUpTo(changes, row, (change) => change.row);
  return changes.slice(Math.max(0, findChange(first)), findChange(last) + 1);
}
