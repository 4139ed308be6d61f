import fs from 'node:fs';
import { describeCourseChange } from '../../../course/course-release.ts';
import { parseReport, type StoredReport } from '../../../practice/saved/parse-report.ts';
import { readStoredText, StoredFileError } from '../../../practice/saved/stored-file.ts';
import type { GradeReport } from '../../../practice/saved/grade-reports.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { resolveTypedPath } from '../../args/typed-path.ts';
import { LABS } from '../../../labs/index.ts';

/** @throws UsageError */
export function readEarlierReport(typed: string): StoredReport {
  const file = resolveTypedPath(typed);
  if (!fs.existsSync(file)) throw new UsageError(`There is no file ${typed}.`);
  try {
    return parseReport(readStoredText(file), LABS);
  } catch (error) {
    if (!(error instanceof StoredFileError)) throw error;
    const hint = error.isNewer ? '' : ' --verify needs the output of --json or --format json.';
    throw new UsageError(`${typed} ${error.message}${hint}`);
  }
}

/** Returns the number of seeds that the report requested for each scenario. */
export const seedsOfReport = ({ scenarios }: StoredReport): Record<string, number> =>
  Object.fromEntries(scenarios.map(({ id, seeds }) => [id, Math.max(1, seeds.asked)]));

/** Before 1.5.0, seeds were derived directly from the salt, as `--seed-key` does now. */
export const hasLegacySeeds = ({ course = '1.0.0' }: StoredReport): boolean =>
  /^1\.[0-4]\./.test(course);

function compareScenario(
  before: StoredReport['scenarios'][number],
  now: GradeReport['scenarios'][number] | undefined,
): string | undefined {
  if (!now) return `${before.id} is in the report, but wasn't graded this time.`;
  if (before.verdict !== now.verdict || before.score !== now.score)
    return (
      `${before.id} was ${before.verdict} with ${before.score} points, and is now ` +
      `${now.verdict} with ${now.score}.`
    );
  const [then, today] = [before.digests?.split(' '), now.digests?.split(' ')];
  const seed = then?.findIndex((digest, i) => digest !== today?.[i]) ?? -1;
  if (seed < 0) return undefined;
  return (
    `${before.id} ran differently with seed ${seed + 1}: the digest is ` +
    `${today?.[seed] ?? 'missing'}, but was ${then?.[seed]}.`
  );
}

/** The first difference between a report and a new grade, if there is any. */
export function findDifference(before: StoredReport, now: GradeReport): string | undefined {
  if (before.lab !== now.lab) return `The report is for ${before.lab}, not ${now.lab}.`;
  for (const one of before.scenarios) {
    const found = compareScenario(
      one,
      now.scenarios.find(({ id }) => id === one.id),
    );
    if (found) return found;
  }
  const isSame = before.score === now.score && before.of === now.of;
  return isSame
    ? undefined
    : `The score was ${before.score}/${before.of}, and is now ${now.score}/${now.of}.`;
}

/** Formats the result of `--verify`. */
export function verifyLines(before: StoredReport, now: GradeReport): string[] {
  const difference = findDifference(before, now);
  const count = before.scenarios.length;
  const scenarios = count === 1 ? 'one scenario' : `${count} scenarios`;
  // Reports from the first release have no digests.
  const what = before.scenarios.some(({ digests }) => digests) ? 'every run' : 'the verdicts';
  if (difference === undefined)
    return [`Matches the report: ${now.score}/${now.of}, and ${what} of ${scenarios}.`];
  const engines =
    `The report was created on Node ${before.node}, and this is Node ${now.node}. See ` +
    'docs/language.md for possible differences.';
  const isOtherNode = before.node !== undefined && before.node !== now.node;
  return [
    `Doesn't match the report: ${difference}`,
    describeCourseChange(before.course) ??
      'Either the code has changed, or --salt or --base is different.',
    ...(isOtherNode ? [engines] : []),
  ];
}
