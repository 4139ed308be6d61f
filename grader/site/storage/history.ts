/** Reads and writes the editor's grading history in browser storage. */
import type { RowState } from '../../engine/parent/score/remaining-rows.ts';
import type { FaultCount } from '../../engine/run/fault-count.ts';
import type { MeasuredCost } from '../../kit/costs.ts';
import type { SafeStorage } from './safe-storage.ts';
import { countLatestPoints, type LabHistory } from '../../practice/progress/lab-history.ts';
import type { Lab, Part } from '../../kit/manifest.ts';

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
  /**
   * For each step, the hash of the code that last failed it. Added in 1.9.0. It is `NO_PASS` for a
   * step whose results were withdrawn, until all of its scenarios have been graded again.
   */
  readonly failureStamps?: Readonly<Record<string, string>>;
  /** For each failing step, its rule or verdict. Added in 2.0.0, like `time`. */
  readonly failing?: Readonly<Record<string, string>>;
  /** The first error, if the last grade couldn't build the program. */
  readonly buildError?: string;
  /** When the lab was last graded or reset, in milliseconds since 1970. */
  readonly time?: number;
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
      [steps, verdicts, stepStamps, history.failureStamps ?? {}, history.failing ?? {}].every(
        isRecordOfTexts,
      )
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
): void => storage.set(`history:${id}`, JSON.stringify({ ...history, time: Date.now() }));

const toMap = <T>(record: Readonly<Record<string, T>> = {}): Map<string, T> =>
  new Map(Object.entries(record));

export function toLabHistory(stored: GradeHistory): LabHistory {
  const results = Object.entries(stored.verdicts).map(([id, verdict]) => {
    const points = Number(stored.points?.[id]) || 0;
    return [id, { id, verdict, points, score: verdict === 'pass' ? points : 0 }] as const;
  });
  return {
    rows: stored.rows ?? [],
    results: new Map(results),
    passes: new Map([...toMap(stored.passes)].map(([id, { stamp }]) => [id, stamp])),
    record: toMap(stored.steps),
    stepPasses: toMap(stored.stepStamps),
    stepFailures: toMap(stored.failureStamps),
    failing: toMap(stored.failing),
    claims: toMap(stored.claims),
    starts: toMap(stored.starts),
  };
}

/** Keeps only what `computeLabStatus` reads, since a whole row can be huge. */
const toRowState = ({ steps, verdict, unclaimed, isEdited, failure }: RowState): RowState => ({
  steps,
  verdict,
  ...(unclaimed && { unclaimed }),
  ...(isEdited !== undefined && { isEdited }),
  failure: { step: failure?.step },
});

/** The inverse of `toLabHistory`. @param details the fields that have more than the model does */
export const toStoredHistory = (
  history: LabHistory,
  details: Required<Pick<GradeHistory, 'passes' | 'costs' | 'points'>>,
): GradeHistory => ({
  ...details,
  rows: history.rows.map(toRowState),
  verdicts: Object.fromEntries([...history.results].map(([id, { verdict }]) => [id, verdict])),
  steps: Object.fromEntries(history.record),
  stepStamps: Object.fromEntries(history.stepPasses),
  failureStamps: Object.fromEntries(history.stepFailures),
  failing: Object.fromEntries(history.failing),
  claims: Object.fromEntries(history.claims),
  starts: Object.fromEntries(history.starts),
});

/** Summarizes the latest results, for example "32 of 100 points, 5 extra". */
export function describePoints({ parts }: Pick<Lab, 'parts'>, stored: GradeHistory): string {
  if (!stored.points) return '';
  const { results } = toLabHistory(stored);
  const sum = (isExtra: boolean, count: (part: Part) => number): number =>
    parts.reduce((all, part) => all + (Boolean(part.challenge) === isExtra ? count(part) : 0), 0);
  const countWon = (part: Part): number => countLatestPoints(part, results);
  const extra = sum(true, countWon);
  const required = `${sum(false, countWon)} of ${sum(false, ({ points }) => points)} points`;
  return extra > 0 ? `${required}, ${extra} extra` : required;
}
