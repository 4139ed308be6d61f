import type { FailureDetails } from '../grading/score.ts';
import type { Grade } from '../grading/grade-result.ts';

type Cause = NonNullable<FailureDetails['interruptedBy']> | 'suite' | 'scenario';

const CAUSES: readonly (readonly [Cause, string])[] = [
  ['budget', 'did not finish within the budget. Grade again with a larger --budget.'],
  ['host', 'could not be run on this machine. That is not your fault: grade again.'],
  ['suite', 'could not be judged, because the suite has an error. Please tell your instructor.'],
  [
    'scenario',
    'could not be run. That is not your fault: please report it to the maintainers of the course.',
  ],
];

/**
 * Returns the reason why a score isn't a valid grade, or undefined if it is valid. One reason is a
 * scenario that couldn't be run (`broken`). The exit code and all report formats rely on this.
 */
export function explainNotGraded({ rows, stopped, notGraded }: Grade): string | undefined {
  if (notGraded !== undefined) return notGraded;
  if (stopped) return 'Not graded: grading was stopped before all scenarios had finished.';
  const causes = rows
    .filter(({ verdict }) => verdict === 'broken')
    .map(
      ({ failure }): Cause =>
        failure?.interruptedBy ?? (failure?.isSuiteError ? 'suite' : 'scenario'),
    );
  const sentences = CAUSES.flatMap(([cause, text]) => {
    const count = causes.filter((other) => other === cause).length;
    return count === 0 ? [] : [`${count} scenario${count === 1 ? '' : 's'} ${text}`];
  });
  if (causes.includes('budget') && rows.some(({ verdict }) => verdict === 'hung'))
    sentences.push('The program hangs, and each hang uses up time, so fix that first.');
  return sentences.length === 0 ? undefined : `Not graded: ${sentences.join(' ')}`;
}
