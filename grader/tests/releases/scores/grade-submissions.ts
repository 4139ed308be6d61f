/**
 * Usage: grade-submissions.ts COURSE LAB FOLDER
 * Grades submissions with the engine in COURSE as `class` does: with a salt, on the default number
 * of seeds, and without a cache. Unlike `class`, it reuses its hosts, which saves most of the time.
 * Prints each submission's verdict and points by scenario.
 */
import fs from 'node:fs';
import path from 'node:path';
import type { SuitePool } from '../../../engine/parent/grade.ts';
import type { Lab } from '../../../kit/manifest.ts';
import type { PlannedSubmission } from './grade-plan.ts';
import { importFrom } from './import-from.ts';

const [course, labId, top] = process.argv.slice(2);
const load = (file: string) => importFrom(course, file);
const { LABS } = await load('labs/index.ts');
const { finishGrade, grade, openLabPool } = await load('engine/parent/grade.ts');
const { loadSuite, openSuitePool } = await load('suites/load-suite.ts');

const plan = fs.readFileSync(path.join(top, 'submissions.json'), 'utf8');
const submissions: PlannedSubmission[] = JSON.parse(plan);
const results: Record<string, string> = {};

async function record(
  { name, entry, mayNotBuild }: PlannedSubmission,
  lab: Lab,
  pool: SuitePool,
  only?: string[],
): Promise<void> {
  const options = { target: { lab }, entry: path.join(top, entry), only, salt: 'official' };
  const { rows, buildErrors } = await finishGrade(grade(options, pool));
  if (buildErrors && !mayNotBuild)
    throw new Error(`${name} doesn't build in ${course}: ${buildErrors}`);
  for (const { id, verdict, score, points } of rows)
    results[`${id}, ${name}`] = `${verdict} ${score}/${points}`;
}

const lab = LABS.find(({ id }: Lab) => id === labId);
const builtIn: SuitePool = await openLabPool(lab, 1);
for (const submission of submissions.filter(({ steps }) => steps.length > 0)) {
  const ids = builtIn.suite
    .filter(({ scenario }) => scenario.steps.some((step) => submission.steps.includes(step)))
    .map(({ id }) => id);
  await record(submission, lab, builtIn, ids);
}
builtIn.workers.end();

for (const folder of new Set(submissions.flatMap(({ suite }) => suite ?? []))) {
  const custom = await loadSuite(path.join(top, folder), LABS);
  const pool: SuitePool = openSuitePool(custom, 1);
  // Auditing the suite for nondeterminism starts new hosts each time, so do it only once.
  const unaudited = { ...pool, openAuditor: undefined };
  const graded = submissions.filter(({ suite }) => suite === folder);
  for (const submission of graded)
    await record(submission, custom.lab, submission === graded.at(-1) ? pool : unaudited);
  pool.workers.end();
}
console.log(JSON.stringify(results));
