/** Defines and runs a grading job, which grades one lab of one submission. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import {
  finishGrade,
  grade,
  openLabPool,
  type Grade,
  type OfficialOptions,
  type SuitePool,
} from '../../engine/parent/grade.ts';
import { listDependencyLabs } from '../../engine/parent/submission/dependency-labs.ts';
import { summarizeSubstitutions } from '../../engine/parent/score/describe-substitutions.ts';
import { displayPath } from '../../course/paths.ts';
import { describeModifiedHarnessFiles } from '../../engine/parent/submission/provided-files.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import type { GradedScenario, PartScore } from '../../engine/parent/score/score.ts';
import { ASSERTION } from '../../engine/run/verdict.ts';
import { openSuitePool, type CustomSuite } from '../../suites/load-suite.ts';
import type { GradeTarget, Part } from '../../kit/manifest.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { FilesByLab } from '../../uploads/submission/choose-files.ts';
import { chooseDetailed, listMistakes } from '../../formats/text/official-report.ts';
import { packReport } from './student-report.ts';
import { placeLabs, unpackLabs } from '../../uploads/submission/unpack-labs.ts';
import { FileGuard } from './file-guard.ts';

/** How many hosts (sandboxed processes) a submission may use while it shares the machine. */
export type HostShare = { hosts: number; onChange?: (hosts: number) => void };

/** The grading settings, which are the same for the whole class. */
export const GradeSettings = z.strictObject({
  only: z.string().exactOptional(),
  seeds: z.int().positive().exactOptional(),
  salt: z.string().exactOptional(),
  /** Used instead of `salt` for columns first graded before 1.5.0, to keep the same seeds. */
  seedKey: z.string().exactOptional(),
  base: z.literal('solution').exactOptional(),
});
export type GradeSettings = z.infer<typeof GradeSettings>;

/** Everything that a worker needs to grade one lab. It doesn't identify the student. */
export const GradeJob = z.strictObject({
  course: z.string(),
  lab: z.string(),
  part: z.string().exactOptional(),
  /** The parts and steps whose points are added up, such as `A` and `B1`. */
  pieces: z.array(z.string()).readonly().exactOptional(),
  settings: GradeSettings,
  /** The source files of the lab and the labs it depends on, by lab ID and path. */
  files: z.record(z.string(), z.record(z.string(), z.string())),
  /** Whether to minimize the first failing run for the report. This doesn't affect the score. */
  shrinks: z.literal(true).exactOptional(),
});
export type GradeJob = z.infer<typeof GradeJob>;

export const JobResult = z.strictObject({
  score: z.number(),
  of: z.number(),
  scenarios: z.array(
    z.strictObject({
      id: z.string(),
      score: z.number(),
      verdict: z.string(),
      rule: z.string().exactOptional(),
    }),
  ),
  remarks: z.array(z.string()),
  /** Why parts ran on the reference instead of the student's earlier labs. Added in 1.9.0. */
  substitutions: z.array(z.string()).exactOptional(),
  /** The student's report, encoded by `packReport`. Missing in results from 1.0.0. */
  report: z.string().exactOptional(),
});
export type JobResult = z.infer<typeof JobResult>;

export function createJob(
  { lab, part, pieces }: GradeTarget,
  labs: FilesByLab,
  settings: GradeSettings,
  course: string,
): GradeJob {
  const dependencyLabs = settings.base ? [] : listDependencyLabs(lab);
  const ids = [lab, ...dependencyLabs].map(({ id }) => id).filter((id) => labs[id]);
  const files = Object.fromEntries(ids.map((id) => [id, { ...labs[id] }]));
  return {
    course,
    lab: lab.id,
    ...(part && { part: part.id }),
    ...(pieces && { pieces }),
    settings,
    files,
  };
}

/** Hashes a job. The key is stable across machines and restarts. */
export const jobKey = ({ shrinks: _, ...job }: GradeJob): string =>
  createHash('sha256').update(JSON.stringify(job)).digest('hex').slice(0, 32);

/**
 * Matches the remark that version 1.0.0 attached to incorrect zero scores. In that version, once a
 * submission crashed the bundler, all later submissions failed with this remark.
 */
const FALSE_ZERO = /^The program cannot be built.* very large, or nested without end$/;

/** Whether a saved zero may be due to a grader failure that version 1.0.0 didn't detect. */
export const isSuspectZero = ({ score, remarks }: JobResult): boolean =>
  score === 0 && remarks.some((remark) => FALSE_ZERO.test(remark));

/** Returns a remark that explains why a submission scored zero. */
function explainZero(rows: readonly GradedScenario[]): string {
  const failed = rows.filter(({ verdict }) => verdict !== 'pass');
  const [first] = failed.filter(({ verdict }) => verdict !== 'not-started');
  if (!first) return 'No points: none of the graded steps has been implemented.';
  const { violation, text = first.verdict } = first.failure ?? {};
  // Use fixed wording, because whether time or memory runs out first depends on the machine.
  const said = first.verdict === 'hung' ? 'the program hangs or runs out of memory' : text;
  const broken = violation?.rule === ASSERTION ? 'an assertion fails' : undefined;
  const why = violation ? (broken ?? `breaks the rule ${violation.rule}`) : said;
  return (
    `No points: ${failed.length} of ${rows.length} scenarios fail, starting with ` +
    `${first.id}: ${why}.`
  );
}

/** A challenge part counts only if it was requested explicitly or is the only part graded. */
export const listCountedParts = (graded: readonly Part[], pieces: GradeJob['pieces']): Part[] =>
  graded.filter(({ challenge }) => !challenge || pieces !== undefined || graded.length === 1);

const listCounted = ({ parts }: Grade, { pieces }: GradeJob): Part[] =>
  listCountedParts(
    parts.map(({ part }) => part),
    pieces,
  );

function listCountedScores(whole: Grade, job: GradeJob): PartScore[] {
  const counted = listCounted(whole, job);
  return whole.parts.filter(({ part }) => counted.includes(part));
}

function summarizeGrade(whole: Grade, job: GradeJob): JobResult {
  const { rows, buildErrors = [], remarks = [] } = whole;
  const counted = listCountedScores(whole, job);
  const score = counted.reduce((sum, part) => sum + part.score, 0);
  const of = counted.reduce((sum, part) => sum + part.of, 0);
  const scenarios = rows.map(({ id, score: points, verdict, failure }) => ({
    id,
    score: points,
    verdict,
    ...(failure?.violation && { rule: failure.violation.rule }),
  }));
  const zero = score > 0 || of === 0 || buildErrors.length > 0 ? [] : [explainZero(rows)];
  const [first, ...others] = buildErrors;
  const unbuilt =
    first === undefined
      ? []
      : [`The program cannot be built, so nothing was graded: ${first}`, ...others];
  return {
    score,
    of,
    scenarios,
    remarks: [...unbuilt, ...zero, ...remarks],
  };
}

/**
 * Grades a submission on this machine.
 * @param hosts the number of sandboxed processes to use, or this job's share of the machine
 * @throws if the grader itself fails
 */
export async function gradeJob(
  job: GradeJob,
  hosts?: number | HostShare,
  suite?: CustomSuite,
): Promise<JobResult> {
  const top = unpackLabs(job.files);
  try {
    const guard = new FileGuard([...placeLabs(top, job.files).keys()]);
    return await guard.run(() => gradeUnpacked(top, job, hosts, suite));
  } finally {
    fs.rmSync(top, { recursive: true, force: true });
  }
}

async function openPool(
  lab: Lab,
  hosts?: number | HostShare,
  suite?: CustomSuite,
): Promise<SuitePool> {
  const isShare = typeof hosts === 'object';
  // More host processes are started on demand.
  const jobs = isShare ? 1 : hosts;
  const pool = suite ? openSuitePool(suite, jobs) : await openLabPool(lab, jobs);
  if (!isShare) return pool;
  hosts.onChange = (count) => (pool.workers.jobs = count);
  hosts.onChange(hosts.hosts);
  return { ...pool, isSharingMachine: true };
}

/** Builds a job's result from its grade. `top` is the folder that the job was unpacked into. */
async function createResult(
  whole: Grade,
  job: GradeJob,
  top: string,
  kit: Awaited<ReturnType<typeof loadKit>>,
  suite: CustomSuite | undefined,
): Promise<JobResult> {
  const summary = summarizeGrade(whole, job);
  // Drop warnings about the course's own files, and strip the temporary folder from paths.
  const aboutCourse = describeModifiedHarnessFiles();
  const prefix = `${displayPath(top)}/`;
  const shorten = (text: string): string => text.replaceAll(prefix, '');
  const remarks = summary.remarks.filter((remark) => !aboutCourse.includes(remark)).map(shorten);
  const substitutions = summarizeSubstitutions(whole).map(shorten);
  const report = await packReport(whole, listCounted(whole, job), kit, suite, prefix);
  return { ...summary, remarks, ...(substitutions.length > 0 && { substitutions }), report };
}

/** @throws if the grader failed to run a scenario, unless it was interrupted and doesn't count */
function assertNothingBroken(whole: Grade, job: GradeJob): void {
  const counted = listCountedScores(whole, job).flatMap(({ rows }) => rows.map(({ id }) => id));
  const broken = whole.rows.find(
    ({ id, verdict, failure }) =>
      verdict === 'broken' && (counted.includes(id) || !failure?.interruptedBy),
  );
  if (broken) throw new Error(`${broken.id}: ${broken.failure?.text ?? 'it could not be run'}`);
}

async function gradeUnpacked(
  top: string,
  job: GradeJob,
  hosts?: number | HostShare,
  suite?: CustomSuite,
): Promise<JobResult> {
  const lab = suite?.lab ?? LABS.find(({ id }) => id === job.lab);
  if (!lab) throw new Error(`there is no lab ${job.lab}`);
  const part = lab.parts.find(({ id }) => id === job.part);
  const pool = await openPool(lab, hosts, suite);
  try {
    const target = { lab, ...(part && { part }), ...(job.pieces && { pieces: job.pieces }) };
    const entry = path.join(top, 'labs', lab.folder, 'index.ts');
    const kit = suite?.kit ?? (await loadKit(lab.id));
    const listShown = (visible: Grade): string[] =>
      chooseDetailed(listMistakes(visible, kit, listCounted(visible, job))).map(
        ({ row }) => row.id,
      );
    const shrinking = job.shrinks && {
      shrinkWith: kit,
      shrinksFirstOnly: true,
      listShown,
      hiddenBy: suite,
    };
    const options: OfficialOptions = { target, entry, ...job.settings, ...shrinking };
    const whole = await finishGrade(grade(options, pool));
    assertNothingBroken(whole, job);
    return await createResult(whole, job, top, kit, suite);
  } finally {
    pool.workers.end();
  }
}
