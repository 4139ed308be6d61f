/** Decides what a grading run adds to the student's history. The CLI and the editor store it. */
import type { Lab } from '../../kit/manifest.ts';
import type { SuiteEntry } from '../../engine/parent/scenarios/choose-scenarios.ts';
import type { Grade } from '../../engine/parent/score/grade-result.ts';
import type { RowState } from '../../engine/parent/score/remaining-rows.ts';
import {
  stepProgress,
  type GradedScenario,
  type StepProgress,
} from '../../engine/parent/score/score.ts';
import type { LabHistory } from './lab-history.ts';
import {
  findStepHashes,
  listFailingSteps,
  listFailureHashes,
  listHashUpdates,
} from './pass-history.ts';
import { listNewStarts, type StartEvidence } from './untouched-steps.ts';

type FindVerdict = (id: string) => string | undefined;

/** Lists the scenario results to record, skipping scenarios that couldn't run (`broken`). */
function listRowsToRecord(
  rows: readonly GradedScenario[],
  findPreviousVerdict: FindVerdict,
  hasDefaultSeeds: boolean,
): GradedScenario[] {
  // With non-default seeds, always record a failure, but never let a pass overwrite a failure.
  const hasFailed = (id: string): boolean =>
    !['pass', 'not-started', undefined].includes(findPreviousVerdict(id));
  return rows.filter(
    ({ id, verdict }) =>
      verdict !== 'broken' && (verdict !== 'pass' || hasDefaultSeeds || !hasFailed(id)),
  );
}

/**
 * Returns the step results to record. One failing scenario makes a step incomplete, but a step is
 * complete only if all its scenarios have passed, in this grading run or in earlier ones.
 */
export function listStepsToRecord(
  { lab, rows }: Pick<Grade, 'lab' | 'rows'>,
  suite: readonly SuiteEntry[],
  findLatestVerdict: FindVerdict,
): StepProgress[] {
  const isComplete = (step: string): boolean =>
    suite
      .filter(({ part, scenario }) => step.startsWith(part.id) && scenario.steps.includes(step))
      .every(({ id }) => findLatestVerdict(id) === 'pass');
  return stepProgress(lab, rows).filter(({ step, done }) => !done || isComplete(step));
}

/** A step that was once complete becomes `broken` if it fails, or is dropped if it has a `todo`. */
function updateSteps(
  before: LabHistory['record'],
  steps: readonly StepProgress[],
): LabHistory['record'] {
  const record = new Map(before);
  for (const { step, done, isUnwritten } of steps) {
    if (done) record.set(step, 'complete');
    else if (done === undefined || !record.has(step)) continue;
    else if (isUnwritten) record.delete(step);
    else record.set(step, 'broken');
  }
  return record;
}

/**
 * Returns which faults each part's program claims to survive. For example, the key "A restart" maps
 * to true if the program for part A claims to survive restarts.
 */
export function listClaims(lab: Lab, rows: readonly RowState[]): ReadonlyMap<string, boolean> {
  const steps = lab.parts.flatMap((part) => part.steps);
  const claimed = new Map<string, boolean>();
  for (const { steps: ids, verdict, unclaimed } of rows) {
    if (verdict === 'broken' || (verdict === 'not-started' && !unclaimed)) continue;
    const { id = '', claims = [] } = steps.find((step) => step.id === ids[0]) ?? {};
    for (const fault of claims)
      claimed.set(`${id.charAt(0)} ${fault}`, !unclaimed?.faults.includes(fault));
  }
  return claimed;
}

export type GradeFacts = {
  readonly suite: readonly SuiteEntry[];
  readonly codeHash: string;
  readonly hasDefaultSeeds: boolean;
  /** The failures that the report lists. It leaves out those of code that isn't written yet. */
  readonly failures: readonly Pick<GradedScenario, 'steps' | 'verdict' | 'failure'>[];
  /** What was known before grading, if this run can tell which steps the student has reached. */
  readonly evidence?: StartEvidence | undefined;
};

/** A step is failing from a report of its failure until none of its scenarios fails. */
function updateFailing(
  before: LabHistory['failing'],
  { lab, unstartedStep }: Grade,
  { suite, failures }: GradeFacts,
  results: LabHistory['results'],
): LabHistory['failing'] {
  const verdicts = new Map([...results].map(([id, { verdict }]) => [id, verdict]));
  const reported = unstartedStep ? [] : failures.filter(({ verdict }) => verdict !== 'broken');
  return new Map(
    listFailingSteps(lab, suite, verdicts).flatMap((step) => {
      const row = reported.find(({ steps }) => steps.includes(step));
      const reason = row?.failure?.violation?.rule ?? row?.verdict ?? before.get(step);
      return reason === undefined ? [] : [[step, reason]];
    }),
  );
}

/** Returns the history after a grading run. */
export function recordGrade(before: LabHistory, grade: Grade, facts: GradeFacts): LabHistory {
  const { lab, rows, buildErrors, stopped } = grade;
  const { suite, codeHash, hasDefaultSeeds, evidence } = facts;
  if (buildErrors) return { ...before, rows: [] };
  const stepFailures = new Map([...before.stepFailures, ...listFailureHashes(grade, codeHash)]);
  if (stopped) return rows.length === 0 ? before : { ...before, rows, stepFailures };

  const results = new Map(before.results);
  const findVerdict: FindVerdict = (id) => results.get(id)?.verdict;
  for (const { id, verdict, score, points } of listRowsToRecord(rows, findVerdict, hasDefaultSeeds))
    results.set(id, { id, verdict, score, points });
  const record = updateSteps(before.record, listStepsToRecord(grade, suite, findVerdict));
  const passes = new Map([...before.passes, ...listHashUpdates(grade, suite, codeHash)]);
  return {
    rows,
    results,
    passes,
    record,
    stepPasses: findStepHashes(lab, suite, passes),
    stepFailures,
    failing: updateFailing(before.failing, grade, facts, results),
    claims: new Map([...before.claims, ...listClaims(lab, rows)]),
    starts: new Map([...before.starts, ...(evidence ? listNewStarts(lab, evidence, record) : [])]),
  };
}
