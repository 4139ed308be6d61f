import { finishGrade, grade, type Grade } from '../../engine/parent/grade.ts';
import type { ReplayOptions } from './replay.ts';
import { loadLabKit } from '../../engine/parent/scenarios/load-kit.ts';
import { openSuitePool } from '../../suites/load-suite.ts';

/**
 * Runs one seed of an official report and shrinks its failure. Shrinking is deterministic, so this
 * is the run that the report shows.
 */
export async function shrinkSeed(
  only: string,
  seed: number,
  seedKey: string,
  { lab, entry, base, suite }: ReplayOptions,
): Promise<Grade> {
  const shrinkWith = suite?.kit ?? (await loadLabKit(lab));
  const pool = suite && openSuitePool(suite, 1);
  const options = { target: { lab }, entry, base, only, seed, seedKey, shrinkWith, jobs: 1 };
  return finishGrade(grade({ ...options, keepsBase: true }, pool)).finally(() =>
    pool?.workers.end(),
  );
}
