/**
 * Computes a student's progress in a lab and their next step, for the CLI, the site and the editor.
 * Not every part is required: challenges are optional, and in a lab with independent parts, the
 * student chooses which ones to do.
 */
import type { UnclaimedFaults } from '../../../kit/claims.ts';
import type { Part, Step } from '../../../kit/manifest.ts';
import {
  findPartId,
  listStartedParts,
  listRemainingRows,
  type GradingHistory,
  type RowState,
} from './remaining-rows.ts';

export type { GradingHistory };

export type StepStatus = Step & {
  readonly part: Part;
  /**
   * The step's state across all grading runs. It's `outdated` if it passed only with older code,
   * and `broken` if it once passed but has failed since. A broken step becomes `edited` when the
   * code changes, since the edit may have fixed it. A step that has failed and never passed is
   * `failing`, and likewise becomes `attempted`.
   */
  readonly state:
    | 'complete'
    | 'outdated'
    | 'broken'
    | 'edited'
    | 'failing'
    | 'attempted'
    | 'incomplete';
  /** The step's result in the last grading run, or undefined if that run skipped the step. */
  readonly lastResult: 'pass' | 'failure' | 'todo' | 'unclaimed' | undefined;
  /** Faults that this step tests but that are missing from the program's `survives` list. */
  readonly unclaimed: UnclaimedFaults | undefined;
};

export type LabStatus = {
  readonly steps: readonly StepStatus[];
  /** The parts in which grading has found code written by the student. */
  readonly startedParts: readonly Part[];
  /** The parts to finish: all except challenges and skipped independent parts. */
  readonly requiredParts: readonly Part[];
  /** The step to work on, or undefined if all required steps have passed. Outdated passes count. */
  readonly next: StepStatus | undefined;
  /** The parts whose steps have all passed, but not with the same code. */
  readonly uncheckedParts: readonly Part[];
  /** The part whose steps the student has just finished. Grading it comes before `next`. */
  readonly partToCheck: Part | undefined;
  /** Whether the current code has passed every required step. */
  readonly isComplete: boolean;
};

export const hasPassed = ({ state }: StepStatus): boolean =>
  state === 'complete' || state === 'outdated';

export const hasFailedSincePassing = ({ state }: StepStatus): boolean =>
  state === 'broken' || state === 'edited';

/**
 * Returns the kinds of fault that this step tests, but that the program didn't claim to survive
 * when it was last graded.
 */
function readUnclaimedFaults(
  history: GradingHistory,
  part: Part,
  { claims = [] }: Step,
): UnclaimedFaults | undefined {
  const isClaimed = (fault: string): boolean | undefined =>
    history.claims?.get(`${part.id} ${fault}`);
  if (!claims.some((fault) => isClaimed(fault) === false)) return undefined;
  return { faults: claims.filter((fault) => !isClaimed(fault)) };
}

/**
 * Whether a step is its part's first, still has a `todo`, and nothing in the part passes. Such a
 * step counts as unwritten even if some scenarios fail before they reach the `todo`.
 */
function isUnwrittenFirstStep(rows: readonly RowState[], part: Part, step: Step): boolean {
  if (step !== part.steps[0]) return false;
  const partRows = rows.filter((row) => findPartId(row) === part.id);
  if (partRows.some(({ verdict }) => verdict === 'pass')) return false;
  return partRows.some((row) => row.verdict === 'not-started' && row.failure?.step === step.id);
}

/** Sums up a step's rows from the last grading run. */
function findLastResult(
  rows: readonly RowState[],
  part: Part,
  step: Step,
): StepStatus['lastResult'] {
  const stepRows = rows.filter(({ steps }) => steps.includes(step.id));
  if (stepRows.length === 0) return undefined;

  const notPassed = stepRows.filter(({ verdict }) => verdict !== 'pass');
  if (notPassed.length === 0) return 'pass';

  const todoRows = notPassed.filter(({ verdict }) => verdict === 'not-started');
  const hasFailure = todoRows.length < notPassed.length;
  if (hasFailure && !isUnwrittenFirstStep(rows, part, step)) return 'failure';
  return todoRows.some((row) => row.unclaimed) ? 'unclaimed' : 'todo';
}

/** Combines a step's result in the last grading run with its history. */
function findStepState(
  { record, outdatedSteps, outdatedFailures, failing }: GradingHistory,
  { id }: Step,
  lastResult: StepStatus['lastResult'],
): StepStatus['state'] {
  if (lastResult === 'todo' || lastResult === 'unclaimed') return 'incomplete';

  // The last run may have covered only part of the step, so prefer the saved state.
  const lastState = lastResult === 'pass' ? 'complete' : undefined;
  const recorded = record ? record.get(id) : lastState;
  if (recorded === undefined && !failing?.has(id)) return 'incomplete';
  if (recorded === undefined) return outdatedFailures?.includes(id) ? 'attempted' : 'failing';

  if (recorded === 'complete' && lastResult !== 'failure')
    return outdatedSteps?.includes(id) ? 'outdated' : 'complete';
  return outdatedFailures?.includes(id) ? 'edited' : 'broken';
}

function computeStepStatus(
  history: GradingHistory,
  rows: readonly RowState[],
  part: Part,
  step: Step,
): StepStatus {
  const lastResult = findLastResult(rows, part, step);
  const state = findStepState(history, step, lastResult);

  const unclaimedRow = rows.find(
    (row) => row.steps.includes(step.id) && row.verdict === 'not-started' && row.unclaimed,
  );
  const unclaimed = unclaimedRow?.unclaimed ?? readUnclaimedFaults(history, part, step);
  return { ...step, part, state, lastResult, unclaimed };
}

/**
 * Lists the parts that the student must finish. An independent part is required only once it's
 * started. If nothing is started, falls back to the most recently graded parts, then to all parts.
 */
function listRequiredParts(
  { lab }: GradingHistory,
  started: readonly Part[],
  graded: readonly Part[],
): Part[] {
  const chosen = [started, graded].find((parts) => parts.length > 0) ?? lab.parts;
  return lab.parts.filter(
    (part) => !part.challenge && (!part.independent || chosen.includes(part)),
  );
}

/**
 * Picks the step to work on. In order of priority:
 * 0. A failure or `todo` in the last grading run.
 * 1. A `todo` in an independent part.
 * 2. A step that has regressed, or that is at or after the first step of the last grading run.
 * 3. Any other step. It may be done, and just never graded.
 * 4. A step that tests a fault that the program doesn't claim to survive.
 * 5. Same as 2, but the program isn't known to claim the step's faults.
 * 6. Same as 3, but the program isn't known to claim the step's faults.
 */
function chooseNext(
  history: GradingHistory,
  steps: readonly StepStatus[],
  parts: readonly Part[],
): StepStatus | undefined {
  const firstGraded = steps.find(({ lastResult }) => lastResult);
  const firstGradedId = firstGraded?.id ?? '';
  const priority = (step: StepStatus): number => {
    const { id, part, lastResult, claims = [] } = step;
    if (lastResult === 'failure') return 0;
    if (lastResult === 'todo') return part.independent ? 1 : 0;
    if (lastResult === 'unclaimed') return 4;
    const isClaimed = claims.every((fault) => history.claims?.get(`${part.id} ${fault}`));
    const isAtOrAfterGraded = part.independent ? part === firstGraded?.part : id >= firstGradedId;
    return (isClaimed ? 2 : 5) + (hasFailedSincePassing(step) || isAtOrAfterGraded ? 0 : 1);
  };
  const remaining = steps.filter((step) => parts.includes(step.part) && !hasPassed(step));
  const [next] = remaining.toSorted((a, b) => priority(a) - priority(b));
  if (next?.lastResult !== 'todo') return next;
  // The scenario may have stopped at the todo of a different step.
  const row = listRemainingRows(history.lab, history.rows ?? []).find(
    ({ verdict, steps: ids }) => verdict === 'not-started' && ids.includes(next.id),
  );
  const todoStep = steps.find(({ id }) => id === row?.failure?.step);
  return todoStep ? { ...todoStep, lastResult: 'todo' } : next;
}

/** Whether the last grading run passed a part's last step, and left out one that hasn't passed. */
function hasSkippedToEnd(
  { record }: GradingHistory,
  all: readonly StepStatus[],
  part: Part,
): boolean {
  const steps = all.filter((step) => step.part === part);
  const last = steps.at(-1);
  if (!record || last?.lastResult !== 'pass' || !hasPassed(last)) return false;
  return steps.some((step) => !step.lastResult && !step.unclaimed && !hasPassed(step));
}

/** Lists the parts whose steps have all passed, but not with the same code. */
const listUncheckedParts = (
  { lab, unprovenParts }: GradingHistory,
  steps: readonly StepStatus[],
): Part[] =>
  lab.parts.filter(
    (part) =>
      unprovenParts?.includes(part.id) &&
      steps.every((step) => step.part !== part || hasPassed(step)),
  );

/** Finds a part that the student has just worked on, and that should be graded as a whole. */
function findPartToCheck(
  history: GradingHistory,
  steps: readonly StepStatus[],
  graded: readonly Part[],
  unchecked: readonly Part[],
): Part | undefined {
  const recentParts = graded.length > 0 ? graded : [steps.findLast(hasPassed)?.part];
  return history.lab.parts
    .filter((part) => recentParts.includes(part))
    .find((part) => unchecked.includes(part) || hasSkippedToEnd(history, steps, part));
}

export function computeLabStatus(history: GradingHistory): LabStatus {
  const { lab } = history;
  // The verdict `broken` means that a scenario couldn't run, which says nothing about the program.
  const rows = (history.rows ?? []).filter(({ verdict }) => verdict !== 'broken');
  const steps = lab.parts.flatMap((part) =>
    part.steps
      .filter(({ id }) => !lab.ungradedSteps?.includes(id))
      .map((step) => computeStepStatus(history, rows, part, step)),
  );

  const startedParts = listStartedParts(history);
  const graded = lab.parts.filter(({ id }) => rows.some((row) => findPartId(row) === id));
  const requiredParts = listRequiredParts(history, startedParts, graded);
  const uncheckedParts = listUncheckedParts(history, steps);
  const isComplete = steps
    .filter(({ part }) => requiredParts.includes(part))
    .every(({ part, state }) => state === 'complete' && !uncheckedParts.includes(part));

  // If the student graded only a challenge, show their progress in that challenge.
  const isInChallenge =
    graded.every(({ challenge }) => challenge) &&
    steps.some((step) => graded.includes(step.part) && !hasPassed(step));
  const next = chooseNext(history, steps, isInChallenge ? graded : requiredParts);

  const partToCheck = next?.lastResult
    ? undefined
    : findPartToCheck(history, steps, graded, uncheckedParts);
  return { steps, startedParts, requiredParts, next, uncheckedParts, partToCheck, isComplete };
}

/**
 * Whether the next step may be done already: the last grading run skipped it, its part is started,
 * and the current code passes a later step.
 */
export function mayOnlyNeedRegrading({ next, steps, startedParts }: LabStatus): boolean {
  if (!next || next.state === 'broken') return false;
  if (next.lastResult || next.unclaimed || !startedParts.includes(next.part)) return false;
  return steps.some(
    ({ id, part, state }) =>
      id > next.id && state === 'complete' && (!part.independent || part === next.part),
  );
}

/**
 * Chooses the lab to work on, for every command and page. It's the first that has work left: from
 * `current` on, or else started, or else any.
 */
export function findUnfinishedLab<T extends { readonly status: LabStatus }>(
  labs: readonly T[],
  current: T | undefined,
): T | undefined {
  const ahead = current ? labs.slice(Math.max(0, labs.indexOf(current))) : [];
  const started = labs.filter(({ status }) => status.startedParts.length > 0);
  return [...ahead, ...started, ...labs].find(
    ({ status }) => status.next || status.partToCheck || !status.isComplete,
  );
}

/**
 * Picks the step to show when a lab is opened: the last step of a part that needs checking, or else
 * the student's next step, or else the first step that passed only with older code.
 */
export const findStepToShow = ({ partToCheck, next, steps }: LabStatus): string =>
  (partToCheck?.steps.at(-1) ?? next ?? steps.find(({ state }) => state === 'outdated'))?.id ??
  'A1';
