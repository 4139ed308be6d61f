import { hasPassed, type StepStatus } from '../../engine/parent/score/lab-status.ts';
import { hasFailed } from '../../engine/parent/score/part-state.ts';
import { joinNames } from '../../kit/values.ts';
import { computeGradeStatus, type FinishedGrade } from './finished-grade.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** Whether this is a complete practice run of steps, parts or a lab, with no failure to show. */
export const isCleanPracticeRun = ({ result, cards, scope }: FinishedGrade): boolean =>
  cards !== undefined &&
  scope?.only === undefined &&
  !result.stopped &&
  !result.rows.some(hasFailed) &&
  !result.parts.some(({ hasHiddenFailure }) => hasHiddenFailure);

const listPassedSteps = (finished: FinishedGrade): StepStatus[] =>
  computeGradeStatus(finished).steps.filter(
    (step) => step.lastResult === 'pass' && hasPassed(step),
  );

/** Finds the step whose pass opens the report. There is none if something fails. */
export function findFinishedStep(finished: FinishedGrade): StepStatus | undefined {
  if (!isCleanPracticeRun(finished)) return undefined;
  const { next } = computeGradeStatus(finished);
  return listPassedSteps(finished).findLast(({ id }) => !next?.lastResult || id < next.id);
}

/** Says which step the student has finished. Returns [] if none has, or if something fails. */
export function achievementLines(finished: FinishedGrade, style: TerminalStyle): string[] {
  const last = findFinishedStep(finished);
  if (!last) return [];
  const passed = listPassedSteps(finished);
  const outcome = finished.cards?.[last.id]?.outcome;
  const claim = outcome ? `: ${outcome}` : '.';
  const ending = finished.hasTooFewSeeds ? ', but with fewer than the default seeds.' : claim;
  const others = passed.filter((step) => step.id !== last.id && step.part === last.part);
  const names = joinNames(others.map(({ id }) => id));
  return [
    ...wrapText(`✓ Step ${last.id} passes${ending}`, style.width).map(style.green),
    ...(others.length > 0 ? [`So ${others.length > 1 ? 'do' : 'does'} ${names}.`] : []),
  ];
}
