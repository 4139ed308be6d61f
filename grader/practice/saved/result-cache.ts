/**
 * The result cache. Runs are deterministic, so a *task* (a job for a worker) needs to run only
 * once. Anyone who can write these files can forge a score, so official grades never read them.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { Task } from '../../engine/protocol/messages.ts';
import type { TaskRunner } from '../../engine/parent/pool/host-pool.ts';
import type { TaskOutcome } from '../../engine/protocol/task-outcome.ts';
import { GRADES_FOLDER, ROOT, WORKSPACE } from '../../course/paths.ts';

export type CacheLimits = { readonly programs: number; readonly bytesPerProgram: number };

/** A cache holds the most recently graded programs, and at most 64 MiB. */
const LIMITS: CacheLimits = { programs: 8, bytesPerProgram: 8 * 2 ** 20 };

const hashTexts = (...texts: readonly string[]): string =>
  createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 32);

/** The cache only saves time, so grading continues if a file operation fails. */
function ignoreErrors<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

/** One program's cached results: an append-only file of `KEY CHECKSUM JSON` lines. */
class ResultFile {
  readonly #file: string;
  readonly #limits: CacheLimits;
  readonly #outcomes = new Map<string, string>();
  #bytes = 0;

  constructor(file: string, limits: CacheLimits) {
    this.#file = file;
    this.#limits = limits;
    const stat = ignoreErrors(() => fs.lstatSync(file));
    if (!stat) return;
    if (!stat.isFile() || stat.size > limits.bytesPerProgram) {
      ignoreErrors(() => fs.rmSync(file, { recursive: true }));
      return;
    }
    this.#bytes = stat.size;
    ignoreErrors(() => fs.utimesSync(file, new Date(), new Date()));
    for (const line of ignoreErrors(() => fs.readFileSync(file, 'utf8'))?.split('\n') ?? []) {
      const [key = '', checksum = ''] = line.split(' ', 2);
      const json = line.slice(key.length + checksum.length + 2);
      if (checksum === this.#checksum(key, json)) this.#outcomes.set(key, json);
    }
  }

  /** The checksum includes the file name, so a line copied from another cache file is rejected. */
  #checksum(key: string, json: string): string {
    return hashTexts(path.basename(this.#file), key, json);
  }

  find(key: string): string | undefined {
    return this.#outcomes.get(key);
  }

  add(key: string, json: string): void {
    // Start with a newline, in case the previous write was incomplete.
    const line = `\n${key} ${this.#checksum(key, json)} ${json}`;
    const bytes = Buffer.byteLength(line);
    if (this.#bytes + bytes > this.#limits.bytesPerProgram) return;
    ignoreErrors(() => {
      if (this.#bytes === 0) this.#evictLeastRecent();
      fs.appendFileSync(this.#file, line);
      this.#bytes += bytes;
    });
  }

  #evictLeastRecent(): void {
    const folder = path.dirname(this.#file);
    fs.mkdirSync(folder, { recursive: true });
    const others = fs
      .readdirSync(folder)
      .filter((name) => /^[\da-f]{32}$/.test(name) && name !== path.basename(this.#file))
      .map((name) => path.join(folder, name))
      .map((file) => ({ file, usedAt: fs.lstatSync(file).mtimeMs }))
      .toSorted((a, b) => b.usedAt - a.usedAt);
    for (const { file } of others.slice(this.#limits.programs - 1))
      fs.rmSync(file, { force: true, recursive: true });
  }
}

/** Hangs, grader failures and nondeterministic runs may not recur, so they aren't cached. */
function isCacheable(outcome: TaskOutcome<Task>): boolean {
  if (outcome.kind !== 'result') return false;
  const { result } = outcome;
  if (!('failures' in result)) return true;
  return result.failures.every(
    ({ run, nondeterministic }) => !nondeterministic && run.verdict !== 'broken',
  );
}

/** Hashes the worker's runtime environment: Node, the platform and the installed packages. */
const hashRuntime = (): string =>
  hashTexts(
    JSON.stringify([process.versions, process.platform, process.arch]),
    ...[
      path.join(ROOT, 'package.json'),
      path.join(WORKSPACE, 'package-lock.json'),
      path.join(WORKSPACE, 'node_modules/.package-lock.json'),
    ].map((file) => ignoreErrors(() => fs.readFileSync(file, 'utf8')) ?? ''),
  );

const RESULTS_FOLDER = path.join(GRADES_FOLDER, 'results');

/** The second look has its own cache, so that its results never evict those of a grade. */
export const SECOND_LOOK_RESULTS = path.join(RESULTS_FOLDER, 'second-look');

/** Opens a cache for a second look's results that depend only on `inputs`, not on a worker. */
export const openResultFile = (inputs: readonly string[]): Pick<ResultFile, 'find' | 'add'> =>
  new ResultFile(path.join(SECOND_LOOK_RESULTS, hashTexts(hashRuntime(), ...inputs)), LIMITS);

/**
 * Wraps a runner so that it returns cached results when possible and caches new ones.
 * @param build the ID of the worker's bundle, which covers the harness, rules and scenarios
 * @param identifyCode returns the ID of any code that a task runs and `build` doesn't cover
 */
export function useResultCache(
  runner: TaskRunner,
  build: string,
  folder = RESULTS_FOLDER,
  limits = LIMITS,
  identifyCode: (task: Task) => string = () => '',
): TaskRunner & { readonly hasUsedAny: boolean } {
  let hasUsedAny = false;
  const runtime = hashRuntime();
  const files = new Map<string, ResultFile>();
  const openFile = (code: string): ResultFile => {
    const file =
      files.get(code) ?? new ResultFile(path.join(folder, hashTexts(runtime, build, code)), limits);
    files.set(code, file);
    return file;
  };
  return {
    jobs: runner.jobs,
    get hasUsedAny(): boolean {
      return hasUsedAny;
    },
    async run<T extends Task>(bundle: { readonly code: string }, task: T) {
      const file = openFile(bundle.code);
      const key = hashTexts(JSON.stringify(task), identifyCode(task));
      const cached = file.find(key);
      // Count cache hits for scenarios only. A unit test has its own bundle, so it can hit the
      // cache even after the student has edited the program.
      hasUsedAny ||= cached !== undefined && task.type === 'run';
      if (cached !== undefined) return JSON.parse(cached) as TaskOutcome<T>;
      const outcome = await runner.run(bundle, task);
      if (isCacheable(outcome)) file.add(key, JSON.stringify(outcome));
      return outcome;
    },
  };
}
