/** Stops a run whose scores would be out of a different total than their gradebook column. */
import { listCountedParts } from '../../../class/job/grade-job.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { findColumnMaximum } from '../../../class/tables/gradebook-column.ts';
import type { GradingSession } from '../../../class/term/grading-session.ts';
import { chooseScenarios } from '../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import type { CustomSuite } from '../../../suites/load-suite.ts';
import { UsageError } from '../../../util/usage-error.ts';

/** Returns the score of a perfect submission. */
export async function countPoints(
  { lab, part, pieces }: GradeTarget,
  only: string | undefined,
  suite: CustomSuite | undefined,
): Promise<number> {
  const entries = suite?.entries ?? (await readSuite(lab));
  const graded = suite?.lab ?? lab;
  const ownPart = graded.parts.find(({ id }) => id === part?.id);
  const target = { lab: graded, ...(ownPart && { part: ownPart }), ...(pieces && { pieces }) };
  const chosen = chooseScenarios(entries, target, only);
  const counted = listCountedParts([...new Set(chosen.map((entry) => entry.part))], pieces);
  return chosen
    .filter((entry) => counted.includes(entry.part))
    .reduce((sum, { scenario }) => sum + scenario.points, 0);
}

/**
 * Compares `total` with the column's maximum. The ledger remembers a confirmed difference, until
 * either number changes.
 * @param confirmed the value of `--maximum`
 * @throws UsageError
 */
export function checkMaximum(
  { list: { roster }, column, columns: [own], ledger }: GradingSession,
  total: number,
  confirmed: number | undefined,
): void {
  const assignment = ledger.assignments?.find(({ name }) => name === own?.name);
  if (!roster || column === undefined || !assignment) return;
  const maximum = findColumnMaximum(roster, column) ?? confirmed;
  if (maximum === undefined || maximum === total) return;

  if (confirmed === maximum) assignment.confirmedMaximum = { maximum, total };
  const saved = assignment.confirmedMaximum;
  if (saved?.maximum === maximum && saved.total === total) return;
  throw new UsageError(
    `Nothing was graded: ${assignment.target} is out of ${total} points, but ` +
      `${quote(roster.header[column] ?? '')} is out of ${maximum}, and scores are never scaled.\n` +
      'Check what you are grading, or change the maximum on your platform and export again. If ' +
      `the difference is deliberate, add --maximum ${maximum} once.`,
  );
}
