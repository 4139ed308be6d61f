import fs from 'node:fs';
import { z } from 'zod';
import type { GradeReport } from '../engine/saved/grade-reports.ts';
import { UsageError } from '../engine/usage-error.ts';
import { resolveTypedPath } from './typed-path.ts';

/** What of an earlier report must come out again. */
const EarlierReport = z.looseObject({
  lab: z.string(),
  course: z.string().default('1.0.0'),
  node: z.string().optional(),
  score: z.number(),
  of: z.number(),
  scenarios: z.array(
    z.looseObject({
      id: z.string(),
      verdict: z.string(),
      score: z.number(),
      seeds: z.looseObject({ asked: z.int().positive() }),
      digests: z.string().optional(),
    }),
  ),
});
export type EarlierReport = z.infer<typeof EarlierReport>;

/** @throws UsageError */
export function readEarlierReport(typed: string): EarlierReport {
  const file = resolveTypedPath(typed);
  if (!fs.existsSync(file)) throw new UsageError(`There is no file ${typed}.`);
  let written: unknown;
  try {
    written = JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch (error) {
    throw new UsageError(`${typed} cannot be read as a report: ${(error as Error).message}`);
  }
  const { success, data, error } = EarlierReport.safeParse(written);
  if (success) return data;
  const [issue] = error.issues;
  throw new UsageError(
    `${typed} is not a report of --json or --format json: ` +
      `${issue?.path.join('.')}: ${issue?.message}`,
  );
}

/** Each scenario at as many seeds as it had. */
export const seedsOfReport = ({ scenarios }: EarlierReport): Record<string, number> =>
  Object.fromEntries(scenarios.map(({ id, seeds }) => [id, seeds.asked]));

function compareScenario(
  before: EarlierReport['scenarios'][number],
  now: GradeReport['scenarios'][number] | undefined,
): string | undefined {
  if (!now) return `${before.id} was graded then, and not now.`;
  if (before.verdict !== now.verdict || before.score !== now.score)
    return (
      `${before.id} was ${before.verdict} with ${before.score} points, ` +
      `and is ${now.verdict} with ${now.score}.`
    );
  const [then, today] = [before.digests?.split(' '), now.digests?.split(' ')];
  const seed = then?.findIndex((digest, i) => digest !== today?.[i]) ?? -1;
  if (seed < 0) return undefined;
  return (
    `${before.id} has another run at seed ${seed + 1}: digest ${today?.[seed] ?? 'missing'}, ` +
    `which was ${then?.[seed]}.`
  );
}

/** The first difference between a report and a new grade, if there is any. */
export function findDifference(before: EarlierReport, now: GradeReport): string | undefined {
  if (before.lab !== now.lab) return `The report is of ${before.lab}, not of ${now.lab}.`;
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
    : `The score was ${before.score}/${before.of}, and is ${now.score}/${now.of}.`;
}

/** What `--verify` says. */
export function verifyLines(before: EarlierReport, now: GradeReport): string[] {
  const difference = findDifference(before, now);
  const count = before.scenarios.length;
  const scenarios = count === 1 ? 'one scenario' : `${count} scenarios`;
  if (difference === undefined)
    return [`The same as in the report: ${now.score}/${now.of}, and every run of ${scenarios}.`];
  const versions =
    before.course === now.course
      ? 'The code has changed, or --salt or --base is another.'
      : `The report is of version ${before.course} of the course, and this is ${now.course}: ` +
        'see CHANGELOG.md.';
  const engines =
    `The report was made on Node ${before.node}, and this is Node ${now.node}: ` +
    'docs/language.md says what can differ.';
  const isOtherNode = before.node !== undefined && before.node !== now.node;
  return [`Not the same: ${difference}`, versions, ...(isOtherNode ? [engines] : [])];
}
