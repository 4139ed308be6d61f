import { expect } from 'vitest';
import { createReplayTask } from '../../../engine/parent/explain/recheck-failures.ts';
import { finishGrade, grade, type SuitePool } from '../../../engine/parent/grade.ts';
import { loadLabKit } from '../../../engine/parent/scenarios/load-kit.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import type { Lab } from '../../../labs/index.ts';
import { createSavedFailure } from '../../../practice/saved/saved-failures.ts';

type Programs = { readonly buggy: string; readonly fixed: string };

/** Shrinks and saves a program's failure, and replays it as a student would after the fix. */
export async function replaySavedFailure(
  pool: SuitePool,
  lab: Lab,
  scenario: string,
  { buggy: entry, fixed }: Programs,
) {
  const options = { entry, only: scenario, base: 'solution', shrinkWith: await loadLabKit(lab) };
  const { rows } = await finishGrade(grade({ target: { lab }, ...options }, pool));
  expect(rows[0].verdict).toBe('fail');

  const task = createReplayTask(createSavedFailure(rows[0], { lab, entry }), 1);
  const submission = await openSubmission(lab, fixed, 'solution');
  const { result } = await pool.workers.run(submission.forScenario(scenario), task);
  const { verdict, violation } = result.run;
  return { verdict, violation: violation && `${violation.rule}: ${violation.text}` };
}
