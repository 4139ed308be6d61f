import { NO_PASS } from '../../../practice/progress/pass-history.ts';
import type { GradeHistory } from '../../storage/history.ts';

/** Lists the steps that have yet to be graded again since the lab's files were replaced. */
export const listWithdrawnSteps = ({ steps, failureStamps = {} }: GradeHistory): string[] =>
  Object.keys(failureStamps)
    .filter((step) => failureStamps[step] === NO_PASS && steps[step] !== 'complete')
    .toSorted();
