/**
 * The one model of a student's progress in a lab. `recordGrade` extends it, `computeHistoryStatus`
 * derives each step's state from it, and `.grades/` and the browser only store it.
 */
import {
  computeLabStatus,
  type GradingHistory,
  type LabStatus,
} from '../../engine/parent/score/lab-status.ts';
import type { RowState } from '../../engine/parent/score/remaining-rows.ts';
import type { Part } from '../../kit/manifest.ts';
import { listUnprovenParts, type PassHashes } from './pass-history.ts';

export type LatestResult = {
  readonly id: string;
  readonly verdict: string;
  readonly score: number;
  readonly points: number;
};

export type LabHistory = {
  /** The last grading run's results. */
  readonly rows: readonly RowState[];
  /** Each scenario's latest result, from any grading run. */
  readonly results: ReadonlyMap<string, LatestResult>;
  /** For each scenario, the hash of the code that last passed it. */
  readonly passes: PassHashes;
  /** The steps that were complete at some point, and whether they still are. */
  readonly record: ReadonlyMap<string, 'complete' | 'broken'>;
  /** For each step, the hash of the code that passed all of its scenarios. */
  readonly stepPasses: PassHashes;
  /** For each step, the hash of the code that last failed it or stopped at its `todo`. */
  readonly stepFailures: PassHashes;
  /** The steps with a reported failure that still stands, each with its rule or verdict. */
  readonly failing: ReadonlyMap<string, string>;
  /** Whether a part's program claims to survive a fault, with keys such as "A restart". */
  readonly claims: ReadonlyMap<string, boolean>;
  /** For each step, the fingerprint of the code with which the student reached it. */
  readonly starts: ReadonlyMap<string, string>;
};

/** Lists the steps that have passed, but not with the code whose hash is `codeHash`. */
export const listOutdatedSteps = ({ record, stepPasses }: LabHistory, codeHash: string): string[] =>
  [...record.keys()].filter((step) => stepPasses.get(step) !== codeHash);

/** Lists the steps whose latest failure didn't come from the code whose hash is `codeHash`. */
export const listOutdatedFailures = (
  { stepFailures }: Pick<LabHistory, 'stepFailures'>,
  codeHash: string,
): string[] => [...stepFailures].flatMap(([step, hash]) => (hash === codeHash ? [] : step));

/** Lists the parts with a scenario that has no result, as after continuing from an answer. */
const listUngradedParts = ({ parts }: GradingHistory['lab'], { results }: LabHistory): string[] =>
  parts
    .filter(({ scenarios }) => scenarios.some((id) => results.get(id)?.verdict === 'not-started'))
    .map(({ id }) => id);

/** Says what a history means for the code whose hash is `codeHash`. */
export const applyToCode = (
  lab: GradingHistory['lab'],
  history: LabHistory,
  codeHash: string,
): GradingHistory => ({
  lab,
  rows: history.rows,
  record: history.record,
  failing: history.failing,
  claims: history.claims,
  verdicts: new Map([...history.results].map(([id, { verdict }]) => [id, verdict])),
  outdatedSteps: listOutdatedSteps(history, codeHash),
  outdatedFailures: listOutdatedFailures(history, codeHash),
  unprovenParts: [...listUnprovenParts(lab, history.passes), ...listUngradedParts(lab, history)],
});

export const computeHistoryStatus = (
  lab: GradingHistory['lab'],
  history: LabHistory,
  codeHash: string,
): LabStatus => computeLabStatus(applyToCode(lab, history, codeHash));

/**
 * Returns a part's points, based on the latest result of each of its scenarios.
 * @param best the part's best score, which is all that the first releases recorded
 */
export function countLatestPoints(
  part: Pick<Part, 'scenarios' | 'points'>,
  results: LabHistory['results'],
  best = 0,
): number {
  const saved = part.scenarios.flatMap((id) => results.get(id) ?? []);
  const won = saved.reduce((sum, { score }) => sum + score, 0);
  const lost = saved.reduce((sum, { score, points }) => sum + points - score, 0);
  // The scenarios' point values may have changed since they were recorded.
  if (saved.length === part.scenarios.length && lost === 0) return part.points;
  // The best score may have come from the very scenarios that fail now.
  return Math.max(0, Math.min(Math.max(won, best - lost), part.points - lost));
}
