/** Reads and writes the editor's grading history in browser storage. */
import type { GradingHistory } from '../../engine/parent/score/lab-status.ts';
import type { RowState } from '../../engine/parent/score/remaining-rows.ts';
import type { FaultCount } from '../../engine/run/fault-count.ts';
import type { MeasuredCost } from '../../kit/costs.ts';
import type { SafeStorage } from './safe-storage.ts';

/** A scenario's most recent passing result. */
export type ScenarioPass = FaultCount & {
  /** The `codeHash` of the code that passed. Stored data calls such a hash a stamp. */
  readonly stamp: string;
  readonly runs: number;
  readonly costs: readonly MeasuredCost[];
};

/** A lab's accumulated results. The page stores them as JSON and sends them with each request. */
export type GradeHistory = {
  /** The steps that have been completed, marked `broken` if they now fail. */
  readonly steps: Readonly<Record<string, 'complete' | 'broken'>>;
  /** The latest verdict of each scenario. */
  readonly verdicts: Readonly<Record<string, string>>;
  /** The lowest costs recorded for each scenario in a passing run. */
  readonly costs?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /**
   * Each scenario's latest pass. Histories saved by release 1.1.0 have neither this field nor
   * `stepStamps`, so they don't record which version of the code passed.
   */
  readonly passes?: Readonly<Record<string, ScenarioPass>>;
  /** For each step, the hash of the code that passed all of its scenarios. */
  readonly stepStamps?: Readonly<Record<string, string>>;
  /** Each scenario's point value. Missing in histories saved by older releases. */
  readonly points?: Readonly<Record<string, number>>;
  /**
   * `rows` has the last grading run's results. `claims` records which faults each part claims to
   * survive, across runs, with keys such as "A restart". Both were added in 1.3.0.
   */
  readonly rows?: readonly RowState[];
  readonly claims?: Readonly<Record<string, boolean>>;
  /** For each step, the fingerprint of the code with which it was reached. Added in 1.8.0. */
  readonly starts?: Readonly<Record<string, string>>;
  /** For each step, the hash of the code that last failed it. Added in 1.9.0. */
  readonly failureStamps?: Readonly<Record<string, string>>;
};

const isRecordOfTexts = (value: unknown): boolean =>
  typeof value === 'object' && Object.values(value ?? [0]).every((one) => typeof one === 'string');

/** Returns an empty history if it's missing or invalid. That is safe, as regrading rebuilds it. */
export function readHistory(
  storage: Pick<SafeStorage, 'get'>,
  { id }: { id: string },
): GradeHistory {
  try {
    const history = JSON.parse(storage.get(`history:${id}`) ?? '') as GradeHistory;
    const { steps, verdicts = {}, stepStamps = {}, passes = {}, rows = [] } = history;
    const hasLists =
      Object.values(passes).every(({ costs }) => Array.isArray(costs)) &&
      rows.every((row) => Array.isArray(row.steps));
    if (
      hasLists &&
      [steps, verdicts, stepStamps, history.failureStamps ?? {}].every(isRecordOfTexts)
    )
      return { ...history, verdicts };
  } catch {
    // The lab hasn't been graded yet, or its history is corrupt.
  }
  return { steps: {}, verdicts: {} };
}

export const writeHistory = (
  storage: Pick<SafeStorage, 'set'>,
  { id }: { id: string },
  history: GradeHistory,
): void => storage.set(`history:${id}`, JSON.stringify(history));

export const toGradingHistory = ({
  steps,
  verdicts,
  claims,
  rows,
}: GradeHistory): Omit<GradingHistory, 'lab'> => ({
  rows,
  record: new Map(Object.entries(steps)),
  verdicts: new Map(Object.entries(verdicts)),
  claims: new Map(Object.entries(claims ?? {})),
});

export const toPassHashes = ({ passes = {} }: GradeHistory): ReadonlyMap<string, string> =>
  new Map(Object.entries(passes).map(([id, pass]) => [id, pass.stamp]));

/** Lists the steps whose latest failure didn't come from the code whose hash is `codeHash`. */
export const listOldFailures = ({ failureStamps = {} }: GradeHistory, codeHash: string): string[] =>
  Object.keys(failureStamps).filter((step) => failureStamps[step] !== codeHash);
