import type { FailureDetails, GradedScenario } from './score.ts';
import type { Grade } from './grade-result.ts';

type Cause = NonNullable<FailureDetails['interruptedBy']> | 'suite' | 'scenario';

const STOPPED = 'was stopped before all scenarios had finished.';
const OUT_OF_TIME = 'did not finish within the budget.';

const CAUSES: readonly (readonly [Cause, string])[] = [
  ['budget', `${OUT_OF_TIME} Grade again with a larger --budget.`],
  ['host', 'could not be run on this machine. That is not your fault: grade again.'],
  ['suite', 'could not be judged, because the suite has an error. Please tell your instructor.'],
  [
    'scenario',
    "could not be run, because of an error in the tests or the grader. If you didn't write the " +
      'tests, please report it to your instructor or to the maintainers of the course.',
  ],
];

const isHung = ({ verdict }: GradedScenario): boolean => verdict === 'hung';

function describeHang(rows: readonly GradedScenario[]): string {
  const [place] = rows.filter(isHung).flatMap(({ failure }) => failure?.places ?? []);
  const where = place ? ` at ${place.file}:${place.line}` : '';
  return `The program hangs or runs out of memory${where}. That uses up time, so fix it first.`;
}

/** A challenge adds nothing to the total, unless only challenges are graded. */
function isUnfinishedChallenge({ part, failure }: GradedScenario, parts: Grade['parts']): boolean {
  const counted = parts.filter((one) => !one.part.challenge).map((one) => one.part.id);
  return failure?.interruptedBy !== undefined && counted.length > 0 && !counted.includes(part);
}

/**
 * Returns the reason why a score isn't a valid grade, or undefined if it is valid. One reason is a
 * scenario that couldn't be run (`broken`). The exit code and all report formats rely on this.
 * @param shownRows the rows whose details the reader may see
 */
export function explainNotGraded(
  { rows, parts, stopped, notGraded }: Grade,
  shownRows: readonly GradedScenario[] = rows,
): string | undefined {
  if (notGraded !== undefined) return notGraded;
  if (stopped && rows.some(isHung))
    return `Not graded: ${describeHang(shownRows)} Grading ${STOPPED}`;
  if (stopped) return `Not graded: grading ${STOPPED}`;
  const causes = rows
    .filter((row) => row.verdict === 'broken' && !isUnfinishedChallenge(row, parts))
    .map(
      ({ failure }): Cause =>
        failure?.interruptedBy ?? (failure?.isSuiteError ? 'suite' : 'scenario'),
    );
  const sentences = CAUSES.flatMap(([cause, text]) => {
    const count = causes.filter((other) => other === cause).length;
    if (count === 0) return [];
    const scenarios = `${count} scenario${count === 1 ? '' : 's'}`;
    return cause === 'budget' && rows.some(isHung)
      ? [describeHang(shownRows), `${scenarios} ${OUT_OF_TIME}`]
      : [`${scenarios} ${text}`];
  });
  return sentences.length === 0 ? undefined : `Not graded: ${sentences.join(' ')}`;
}
