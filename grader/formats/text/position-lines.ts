import {
  hasPassed,
  type LabStatus,
  type StepStatus,
} from '../../engine/parent/score/lab-status.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** Shows progress as "A1 old  A2 ✓  A3 retry ← you are here", or lists the steps that regressed. */
export function positionLines(
  { steps, next }: LabStatus,
  style: TerminalStyle,
  everPassedSteps: readonly string[] = [],
): string[] {
  if (!next) return [];
  const near = steps.filter(({ part }) => !part.independent || part === next.part);
  // If every step now fails, show the current step instead of listing them all as regressions.
  if (next.state === 'broken' && near.some(hasPassed))
    return wrapText(
      describeBroken(
        near.filter(({ state }) => state === 'broken'),
        everPassedSteps,
      ),
      style.width,
    );
  const last = `${next.id} ${next.title} ← you are here`;
  const from = near.find(({ lastResult }) => lastResult)?.id ?? '';
  const passed = near
    .filter((step) => hasPassed(step) && step.id >= from && step.id < next.id)
    .map(
      ({ id, state, lastResult }) => `${id} ${state === 'outdated' && !lastResult ? 'old' : '✓'}`,
    );
  while (passed.length > 0 && [...passed, last].join('  ').length > style.width) passed.shift();
  return [[...passed, style.bold(last)].join('  ')];
}

/**
 * Describes the steps that have regressed. It names only those that failed in this run, because
 * the others may have been fixed since they were last graded.
 */
function describeBroken(broken: readonly StepStatus[], everPassedSteps: readonly string[]): string {
  const graded = broken.filter(({ lastResult }) => lastResult === 'failure');
  const [first, ...others] = graded;
  if (!first) return '';
  const isOne = others.length === 0;
  const names = isOne ? `${first.id} (${first.title})` : graded.map(({ id }) => id).join(', ');
  const verb = isOne ? 'fails' : 'fail';
  // After a reset to a worked answer, a step is done without having been graded.
  const hasPassedOnce = graded.every(({ id }) => everPassedSteps.includes(id));
  const past = hasPassedOnce ? 'passed' : `${isOne ? 'was' : 'were'} done`;
  return `${names} ${past} earlier, but ${verb} now.`;
}
