/** Reminds a student who has moved on that an earlier step fails. */
import {
  hasPassed,
  type LabStatus,
  type StepStatus,
} from '../../engine/parent/score/lab-status.ts';
import { joinNames } from '../../kit/values.ts';
import type { FinishedGrade } from './finished-grade.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';
import { adviseGrading } from './advise-grading.ts';

/** Lists the failing steps that this run left out, and that come before a step that it passed. */
export function listSkippedSteps(
  { failingSteps = [] }: FinishedGrade,
  { steps }: LabStatus,
): StepStatus[] {
  const passed = steps.findLast(({ lastResult }) => lastResult === 'pass');
  if (!passed) return [];
  return steps
    .filter((step) => failingSteps.includes(step.id) && !step.lastResult && !hasPassed(step))
    .filter(({ id }) => id < passed.id)
    .filter(({ part }) => part === passed.part || !(part.challenge || part.independent));
}

export function skippedStepLines(
  { result: { lab }, outdatedFailures = [] }: FinishedGrade,
  skipped: readonly StepStatus[],
  style: TerminalStyle,
): string[] {
  const [first, ...others] = skipped;
  if (!first) return [];
  const ids = skipped.map(({ id }) => id);
  // An edit may have fixed the step, and so may different earlier labs.
  const isCurrent = lab.lower.length === 0 && !ids.some((id) => outdatedFailures.includes(id));
  const isOne = others.length === 0;
  const subject = isOne ? `Step ${first.id} (${first.title})` : `Steps ${joinNames(ids)}`;
  const state = isCurrent
    ? `still ${isOne ? 'fails' : 'fail'}`
    : `failed when ${isOne ? 'it was' : 'they were'} last graded`;
  const command = `To grade ${first.id}: ${adviseGrading(lab.id + first.id.toLowerCase(), style)}`;
  return wrapText(`${subject} ${state}. ${command}`, style.width).map(style.yellow);
}
