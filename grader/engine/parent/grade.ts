/** The Node entry point for grading: reads files and starts worker processes. */
import type { Lab } from '../../kit/manifest.ts';
import { resolveOnAbort } from '../../util/resolve-on-abort.ts';
import { GraderFault } from '../../util/grader-fault.ts';
import type { GradeEvent } from './score/grade-events.ts';
import {
  finishGrade,
  gradeSubmission,
  gradeBuildFailure,
  type Grade,
  type GradeOptions,
  type OfficialOptions,
} from './grade-submission.ts';
import type { TaskRunner } from './pool/host-pool.ts';
import { HostProgram } from './pool/host-program.ts';
import { ProcessPool } from './pool/process-pool.ts';
import { BundleError, OverloadBundleError } from './bundle/bundle-submission.ts';
import { solutionEntry, studentEntry } from '../../course/paths.ts';
import { findCourseBuildError } from './submission/find-course-build-error.ts';
import { programFlags } from './submission/program-flags.ts';
import { readWithFallbacks } from './submission/read-with-fallbacks.ts';
import type { Submission } from './submission/submission.ts';
import { chooseScenarios, type SuiteEntry } from './scenarios/choose-scenarios.ts';
import { scenarioFiles, readSuite } from './scenarios/suite.ts';
import type { CacheResults } from './score/practice.ts';
import type { Auditor } from './score/run-scenarios.ts';
import { takeSnapshot } from './submission/take-snapshot.ts';

export {
  finishGrade,
  solutionEntry,
  studentEntry,
  type Grade,
  type GradeOptions,
  type OfficialOptions,
};

/**
 * A pool of sandboxed worker processes (*hosts*) that is set up to run one suite of scenarios.
 * Callers that grade repeatedly keep it open, and close it with `workers.end()`.
 */
export type SuitePool = {
  readonly workers: ProcessPool;
  readonly suite: SuiteEntry[];
  /** The lab's scenarios that grading leaves out. Custom suites have none. */
  readonly unscored?: SuiteEntry[];
  /** If set, tasks are sent here instead of to `workers`, for example to cache results. */
  readonly runner?: TaskRunner;
  /** The index.ts of a suite's own reference program, which replaces the course's solution. */
  readonly reference?: string | undefined;
  /** Opens an auditor, which checks whether a failure is a bug in the suite. Custom suites only. */
  readonly openAuditor?: (() => Auditor) | undefined;
  /**
   * Whether other submissions are being graded at the same time. If so, a failure that could be due
   * to machine load isn't final.
   */
  readonly isSharingMachine?: boolean;
};

/** Opens a pool for a lab's built-in scenarios. `inspect` is a debugger port. */
export async function openLabPool(
  lab: Lab,
  jobs?: number,
  inspect?: number,
  defersBundling = false,
): Promise<SuitePool> {
  const options = { jobs, inspect };
  const fullPool = new ProcessPool(
    new HostProgram({ lab: lab.folder, scenarios: scenarioFiles(lab) }),
    options,
  );
  // Bundle the workers' code while we read the suite, unless the caller might not need a worker.
  if (!defersBundling) fullPool.prepareProgram();
  const suite = await readSuite(lab);
  const unscored = await readSuite(lab, 'unscored');
  const all = [...suite, ...unscored];
  const loadable = all.filter(({ loadError }) => !loadError);
  if (loadable.length === all.length) return { workers: fullPool, suite, unscored };
  const scenarios = Object.fromEntries(loadable.map(({ id, file }) => [id, file]));
  const workers = new ProcessPool(new HostProgram({ lab: lab.folder, scenarios }), options);
  return { workers, suite, unscored };
}

export function readUnlessAborted(
  { target: { lab }, entry = studentEntry(lab), base, files, signal }: GradeOptions,
  runner: TaskRunner,
): Promise<Submission | BundleError | undefined> {
  const reading = readWithFallbacks(
    lab,
    entry,
    base,
    runner,
    files ?? takeSnapshot(lab, entry, base),
  );
  return Promise.race([reading, resolveOnAbort(signal, undefined)]);
}

export async function openCache(
  workers: ProcessPool,
  { practice, isSkeleton }: GradeOptions,
  folder?: string,
): Promise<ReturnType<CacheResults> | undefined> {
  const cacheResults = practice?.cacheResults;
  const hostId = cacheResults && !isSkeleton ? await workers.identifyHosts() : undefined;
  return hostId === undefined ? undefined : cacheResults?.(workers, hostId, folder);
}

const OVERLOADED = 'The machine may have been overloaded. Grade again with fewer --jobs.';

/** @throws GraderFault if a build error is due to the machine or the course, not the submission */
async function assertSubmissionIsAtFault(
  error: BundleError,
  { target: { lab }, entry }: GradeOptions,
  pool: SuitePool | undefined,
): Promise<void> {
  if (pool?.isSharingMachine && error instanceof OverloadBundleError)
    throw new GraderFault(OVERLOADED);
  if (entry === undefined || entry === studentEntry(lab)) return;

  const courseError = await findCourseBuildError(lab);
  if (courseError) throw new GraderFault(`The course's own files don't build: ${courseError}`);
}

/**
 * Grades a submission and yields progress events. Errors in the submission are reported in the
 * result, never thrown. Closing the generator early stops the workers that it started.
 */
export async function* grade(
  options: GradeOptions,
  pool?: SuitePool,
): AsyncGenerator<GradeEvent, Grade> {
  const { target, signal } = options;
  const { lab } = target;
  const { workers, suite } =
    pool ?? (await openLabPool(lab, options.jobs, undefined, options.isSkeleton));
  const auditor = pool?.openAuditor?.();
  try {
    const chosen = chooseScenarios(suite, target, options.only);
    // With cached results or unedited starter code, we may not need a worker at all.
    if (!pool && !options.practice?.cacheResults && !options.isSkeleton)
      workers.startHosts(chosen.length);

    const caching = openCache(workers, options);
    const submission = await readUnlessAborted(options, {
      jobs: 1,
      run: async (bundle, task) => ((await caching) ?? workers).run(bundle, task),
    });
    // Ctrl-C also kills the bundler, which would look like a build error.
    if (!submission || signal?.aborted) return { lab, rows: [], parts: [], stopped: true };
    if (submission instanceof BundleError) {
      await assertSubmissionIsAtFault(submission, options, pool);
      return gradeBuildFailure(lab, chosen, suite, submission);
    }

    const cache = await caching;
    const runner = cache ?? pool?.runner ?? workers;
    const flags = (base = options.base): string[] => programFlags(lab, options.entry, base);
    const setup = { suite, submission, programFlags: flags, workers, runner, auditor };
    const graded = yield* gradeSubmission(chosen, setup, options);
    if (pool?.isSharingMachine && graded.hasEngineCrash) throw new GraderFault(OVERLOADED);
    return cache?.hasUsedAny ? { ...graded, hasCachedResults: true } : graded;
  } finally {
    auditor?.end();
    if (!pool) workers.end();
  }
}
