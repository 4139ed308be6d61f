import { hasPassed } from '../../engine/parent/score/lab-status.ts';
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

/** Says which step the student has finished. Returns [] if none has, or if something fails. */
export function achievementLines(finished: FinishedGrade, style: TerminalStyle): string[] {
  if (!isCleanPracticeRun(finished)) return [];
  const { steps, next } = computeGradeStatus(finished);
  const passed = steps.filter((step) => step.lastResult === 'pass' && hasPassed(step));
  const last = passed.findLast(({ id }) => !next?.lastResult || id < next.id);
  if (!last) return [];
  const outcome = finished.cards?.[last.id]?.outcome;
  const claim = outcome ? `: ${outcome}` : '.';
  const ending = finished.hasTooFewSeeds ? ', but with fewer than the default seeds.' : claim;
  const others = passed.filter((step) => step !== last && step.part === last.part);
  const names = joinNames(others.map(({ id }) => id));
  return [
    ...wrapText(`✓ Step ${last.id} passes${ending}`, style.width).map(style.green),
    ...(others.length > 0 ? [`So ${others.length > 1 ? 'do' : 'does'} ${names}.`] : []),
  ];
}
