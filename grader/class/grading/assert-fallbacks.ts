import fs from 'node:fs';
import { displayPath, solutionEntry, solutionFolder } from '../../course/paths.ts';
import { listDependencyLabs } from '../../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../../labs/index.ts';
import { UsageError } from '../../util/usage-error.ts';

/**
 * A part gets its best score on the student's earlier labs or on the reference. Without the
 * reference, a bug in an earlier lab would cost points again.
 * @throws UsageError
 */
export function assertFallbacks(lab: Lab): void {
  const missing = listDependencyLabs(lab).filter((one) => !fs.existsSync(solutionEntry(one)));
  if (missing.length === 0) return;
  throw new UsageError(
    `Grading ${lab.id} needs the reference solution of each lab that it depends on, so that ` +
      'a bug there costs no points again. Restore ' +
      `${missing.map((one) => displayPath(solutionFolder(one))).join(' and ')}.`,
  );
}
