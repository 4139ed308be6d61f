import path from 'node:path';
import type { Grade } from '../../engine/parent/grade.ts';
import { GRADES_FOLDER } from '../../course/paths.ts';
import type { ReplayOptions } from '../../practice/debug/replay.ts';
import { createReport, saveOtherReport } from '../../practice/saved/grade-reports.ts';
import { saveExploredFailure } from '../../practice/saved/saved-failures.ts';
import { visibilityOf } from '../../engine/parent/score/hide-scenarios.ts';
import { listFailedSteps } from '../../formats/text/failures.ts';
import { loadKit } from '../../labs/run-scenario.ts';

/**
 * Failures from official grades have their own folder, so that local grading, which uses different
 * seeds, doesn't delete them.
 */
const OFFICIAL_FOLDER = path.join(GRADES_FOLDER, 'official');

/**
 * Saves a replayed failure from an official grade, so that `hint` and `explain` use it until the
 * next grading run. Doesn't affect the student's progress. Returns whether a failure was saved.
 */
export async function saveOfficialFailure(
  grade: Grade,
  { lab, entry, base, suite }: ReplayOptions,
): Promise<boolean> {
  const [row] = grade.rows;
  // One seed is too few to judge coverage, so `vacuous` isn't a failure here.
  if (!row || !['fail', 'hung', 'nondeterministic'].includes(row.verdict)) return false;
  if (suite && visibilityOf(suite, row.id) !== 'everything') return false;
  const failures = listFailedSteps(grade, suite?.kit ?? (await loadKit(lab.id)));
  try {
    const rows = [saveExploredFailure(row, { lab, entry, base, suite }, OFFICIAL_FOLDER)];
    saveOtherReport({ ...createReport({ ...grade, rows }), failures });
    return true;
  } catch {
    return false; // Ignore the error, so that replaying works in a read-only folder.
  }
}
