import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT, solutionFolder } from '../../course/paths.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { readCourseVersion } from '../grading/course-version.ts';
import type { ClassTask } from '../grading/grade-class.ts';
import { createJob, jobKey } from '../job/grade-job.ts';
import { hasQueuePackages } from './connect.ts';
import { runOnQueue } from './run-on-queue.ts';
import { findMissingPostgres, startPostgres } from './start-postgres.ts';
import { SECRET_VARIABLE } from './wire.ts';

/** Grading throughput, in submissions per minute, for a given number of workers. */
export type ClassSpeed = { readonly workers: number; readonly perMinute: number };

const SUBMISSIONS = 8;
const SEEDS = 3;

/** Creates a task from the lab's solution, with a unique comment so that it isn't deduplicated. */
function createTask(lab: Lab, course: string, index: number): ClassTask {
  const written = new Set(lab.parts.flatMap(({ files }) => files));
  const files = [...written].map((file) => {
    const text = fs.readFileSync(path.join(solutionFolder(lab), file), 'utf8');
    return [file, `${text}// ${index}\n`];
  });
  const labs = { [lab.id]: Object.fromEntries(files) as Record<string, string> };
  const job = createJob({ lab }, labs, { seeds: SEEDS }, course);
  return { student: `${index}`, column: lab.id, key: jobKey(job), job, at: 0, isRegrade: false };
}

/** Measures throughput with the given number of workers, each limited to one grading process. */
async function measure(url: string, tasks: readonly ClassTask[], workers: number) {
  const args = ['grader/start.mjs', 'class-worker', '--queue', url, '--jobs', '1'];
  const children = Array.from({ length: workers }, () =>
    spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'ignore'] }),
  );
  try {
    // A worker's first output means that it's ready.
    await Promise.all(children.map((child) => once(child.stdout, 'data')));
    const started = performance.now();
    await runOnQueue(url)(tasks, (_, result) => {
      if (result instanceof Error) throw result;
    });
    return { workers, perMinute: (60_000 * tasks.length) / (performance.now() - started) };
  } finally {
    for (const child of children) child.kill('SIGKILL');
  }
}

/** Benchmarks one worker, then two. Returns an explanation if the benchmark can't run. */
export async function benchClass(): Promise<ClassSpeed[] | string> {
  const missing = hasQueuePackages() ? findMissingPostgres() : 'the packages are not installed';
  const [lab] = LABS;
  if (missing !== undefined || !lab) return missing ?? 'there is no lab';
  const course = readCourseVersion();
  process.env[SECRET_VARIABLE] ??= randomUUID();
  const postgres = await startPostgres();
  try {
    const tasks = Array.from({ length: 2 * SUBMISSIONS }, (_, i) => createTask(lab, course, i));
    const one = await measure(postgres.url, tasks.slice(0, SUBMISSIONS), 1);
    return [one, await measure(postgres.url, tasks.slice(SUBMISSIONS), 2)];
  } finally {
    await postgres.stop();
  }
}
