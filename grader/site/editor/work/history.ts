/** Reads and writes the editor's grading history in browser storage. */
import type { GradingHistory } from '../../../engine/parent/score/lab-status.ts';
import type { GradeHistory } from '../grading/page-grade.ts';
import type { SafeStorage } from './safe-storage.ts';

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
