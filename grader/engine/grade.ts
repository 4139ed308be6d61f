/** A grade on Node: the submission lies in files, hosts are processes, results are kept on disk. */
import type { Lab } from '../kit/manifest.ts';
import type { GradeEvent } from './grading/grade-events.ts';
import {
  finishGrade,
  gradeSubmission,
  gradeUnreadable,
  type Grade,
  type GradeOptions,
} from './grading/grade-submission.ts';
import { takeSecondLook, type LookPlan, type SecondLook } from './grading/second-look.ts';
import type { TaskRunner } from './host/host-pool.ts';
import { Supervisor } from './host/supervisor.ts';
import { BundleError } from './loader/bundle-submission.ts';
import { solutionEntry, studentEntry } from './paths.ts';
import { programFlags } from './programs/program-flags.ts';
import { readSubmission } from './programs/submission.ts';
import { useKeptResults } from './saved/kept-results.ts';
import { chooseScenarios, type SuiteEntry } from './suites/choose-scenarios.ts';
import { scenarioFiles, readSuite } from './suites/suite.ts';

export { finishGrade, solutionEntry, studentEntry, type Grade, type GradeOptions };

/** Hosts that run, and the scenarios that they know. */
export type OpenSuite = {
  readonly supervisor: Supervisor;
  readonly suite: SuiteEntry[];
  /** Is given the tasks in place of the hosts, for example to keep their results. */
  readonly runner?: TaskRunner;
  /** The index.ts of the program with which a suite replaces the solution. */
  readonly reference?: string | undefined;
};

/** A pool of hosts for a lab, ready to run any submission. */
export async function openSupervisor(
  lab: Lab,
  jobs?: number,
  inspect?: number,
  mayStayIdle = false,
): Promise<OpenSuite> {
  const options = { jobs, inspect };
  const hopeful = new Supervisor({ lab: lab.folder, scenarios: scenarioFiles(lab) }, options);
  // Their program is made while the parent reads the suite itself.
  if (!mayStayIdle) hopeful.prepareProgram();
  const suite = await readSuite(lab);
  if (!suite.some(({ loadError }) => loadError)) return { supervisor: hopeful, suite };
  const whole = suite.filter(({ loadError }) => !loadError);
  const scenarios = Object.fromEntries(whole.map(({ id, file }) => [id, file]));
  const supervisor = new Supervisor({ lab: lab.folder, scenarios }, options);
  return { supervisor, suite };
}

/**
 * Grades a submission, and tells what happens meanwhile. Never throws for what is wrong with it. If
 * the events are read no further, the hosts are ended.
 */
export async function* grade(
  options: GradeOptions,
  pool?: OpenSuite,
): AsyncGenerator<GradeEvent, Grade> {
  const { target, signal } = options;
  const { lab } = target;
  const { supervisor, suite } =
    pool ?? (await openSupervisor(lab, options.jobs, undefined, options.isUntouched));
  try {
    const chosen = chooseScenarios(suite, target, options.only);
    // With kept results or an untouched lab, it may turn out that no host is needed.
    if (!pool && !options.keepsResults && !options.isUntouched)
      supervisor.startHosts(chosen.length);
    const submission = await readSubmission(lab, options.entry ?? studentEntry(lab), options.base);
    // Ctrl-C ends the bundler too, which then looks like a text that cannot be read.
    if (signal?.aborted) return { lab, rows: [], parts: [], stopped: true };
    if (submission instanceof BundleError)
      return gradeUnreadable(lab, chosen, suite, submission.sentences);
    const name =
      options.keepsResults && !options.isUntouched ? await supervisor.identifyHosts() : undefined;
    const kept = name === undefined ? undefined : useKeptResults(supervisor, name);
    const runner = kept ?? pool?.runner ?? supervisor;
    const flags = programFlags(lab, options.entry, options.base);
    const setup = { suite, submission, programFlags: flags, pool: supervisor, runner };
    const graded = yield* gradeSubmission(chosen, setup, options);
    return kept?.hasUsedAny ? { ...graded, hasKeptResults: true } : graded;
  } finally {
    if (!pool) supervisor.end();
  }
}

/** The second look, without kept results: they would only fill the disk. */
export async function lookAgain(
  plan: LookPlan,
  options: GradeOptions,
  pool?: OpenSuite,
  onRuns?: (runs: number) => void,
): Promise<SecondLook> {
  const { target, entry, base, jobs } = options;
  const { supervisor, suite } = pool ?? (await openSupervisor(target.lab, jobs));
  try {
    const submission = await readSubmission(target.lab, entry ?? studentEntry(target.lab), base);
    if (submission instanceof BundleError) return { tests: [], runs: 0 };
    const flags = programFlags(target.lab, entry, base);
    const setup = { suite, submission, programFlags: flags, pool: supervisor, runner: supervisor };
    return await takeSecondLook(plan, setup, options, onRuns);
  } finally {
    if (!pool) supervisor.end();
  }
}
