import type { GradeEvent } from '../../../engine/parent/score/grade-events.ts';
import { hasFailed } from '../../../engine/parent/score/part-state.ts';
import type { GradedScenario } from '../../../engine/parent/score/score.ts';
import type { UntouchedSteps } from '../../../engine/parent/score/unstarted-step.ts';
import { listPieces, type SuiteEntry } from '../../../engine/parent/scenarios/choose-scenarios.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';

/**
 * Keeps a failure out of the live output if its step may not have been started. That is only known
 * at the end, and the final report then shows the failure if it's real.
 * @returns the event to show, if any
 */
export function holdBackUnwritten(
  event: GradeEvent,
  target: GradeTarget,
  untouched: UntouchedSteps | undefined,
  suite: readonly SuiteEntry[],
): GradeEvent[] {
  if (!untouched || target.step !== undefined) return [event];
  const [{ lab, part = lab.parts[0] } = target] = listPieces(target);
  const firstStep = part?.steps[0]?.id ?? '';
  const isUntouched = (id: string): boolean => {
    const [step = ''] = suite.find((entry) => entry.id === id)?.scenario.steps ?? [];
    const isAtOrBefore = (other: string): boolean => other > firstStep && other <= step;
    return !untouched.record.has(step) && untouched.steps.some(isAtOrBefore);
  };
  const mayBeUnwritten = (row: GradedScenario): boolean =>
    hasFailed(row) && row.verdict !== 'hung' && isUntouched(row.id);
  if (event.type === 'row' && mayBeUnwritten(event.row)) return [];
  if (event.type === 'verdict' && mayBeUnwritten(event.row))
    return [{ ...event, mayBeUnwritten: true }];
  if (event.type !== 'rechecked') return [event];
  const failures = event.failures.filter(({ savedFailure }) => !isUntouched(savedFailure.scenario));
  return failures.length > 0 ? [{ ...event, failures }] : [];
}
