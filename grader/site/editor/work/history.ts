/** What the editor's grades have shown, as the browser keeps it. */
import type { GradingHistory } from '../../../engine/grading/lab-status.ts';
import type { GradeHistory } from '../grading/page-grade.ts';
import type { SafeStorage } from './safe-storage.ts';

const isRecordOfTexts = (value: unknown): boolean =>
  typeof value === 'object' && Object.values(value ?? [0]).every((one) => typeof one === 'string');

/** It only marks the steps, and the next grade shows it again. */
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
    if (hasLists && [steps, verdicts, stepStamps].every(isRecordOfTexts))
      return { ...history, verdicts };
  } catch {
    // Nothing was graded yet.
  }
  return { steps: {}, verdicts: {} };
}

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
