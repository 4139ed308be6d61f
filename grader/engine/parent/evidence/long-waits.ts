/** Finds the `await`s at which a stalled program has been waiting for a long time. */
import type { Millis, NodeId } from '#harness';
import type { Recording } from '../../protocol/recording.ts';
import { listWaitingNodes, type ViolationEvidence } from './evidence.ts';

/** An `await` that was still pending at the violation. It isn't necessarily wrong. */
export type LongWait = {
  readonly node: NodeId;
  readonly file: string;
  readonly line: number;
  readonly source: string;
  /** How many of the node's tasks were waiting there, and how long the oldest had waited. */
  readonly tasks: number;
  readonly duration: Millis;
};

const MIN_DURATION: Millis = 1000;
const MAX_WAITS = 3;

/**
 * Lists each line once. The graded lab's lines come first, unless the rule is an earlier lab's.
 * They are in the order of `listWaitingNodes`, and then oldest first.
 */
export function findLongWaits(recording: Recording, violation: ViolationEvidence): LongWait[] {
  if (!recording.isStuck) return [];
  const { waits, sites, functions, blamesDependency } = recording;
  const longWaits = waits
    .filter(({ open, at }) => open > 0 && violation.at - at > MIN_DURATION)
    .toSorted((a, b) => a.at - b.at);
  const found = listWaitingNodes(recording, violation)
    .flatMap((node) => longWaits.filter((wait) => wait.node === node))
    .flatMap(({ node, site, open: tasks, at }) => {
      const { funcIndex = -1, line = 0 } = sites[site] ?? {};
      const func = functions[funcIndex];
      if (!func) return [];
      const source = func.lines[line - func.first]?.trim() ?? '';
      const wait = { node, file: func.file, line, source, tasks, duration: violation.at - at };
      return { wait, isBelow: !blamesDependency && func.isInDependency === true };
    })
    .toSorted((a, b) => Number(a.isBelow) - Number(b.isBelow))
    .map(({ wait }) => wait);
  const byLine = Map.groupBy(found, ({ file, line }) => `${file}:${line}`);
  return [...byLine.values()].flatMap(([first]) => first ?? []).slice(0, MAX_WAITS);
}
