import type { GradeTarget } from '../../kit/manifest.ts';
import { findBrokenRule } from './find-broken-rule.ts';
import { explainUnstarted } from './explain-unstarted.ts';
import { addFirstTodo } from './first-todo.ts';
import type { GradeEvent } from './grade-events.ts';
import type { RunTask } from '../host/protocol.ts';
import type { HostPool, TaskRunner } from '../host/host-pool.ts';
import type { TaskOutcome } from '../host/task-outcome.ts';
import type { Base } from '../programs/lower-labs.ts';
import { addReplayCommand } from './replay-command.ts';
import { resolveOnAbort } from '../base/resolve-on-abort.ts';
import { runConcurrently } from '../base/run-concurrently.ts';
import type { Capsule } from '../saved/capsule.ts';
import { addLowerLabs, judgeScenario, type ResultRow } from './score.ts';
import { sortRows } from './sort-rows.ts';
import { streamEvents } from '../base/stream-events.ts';
import type { Submission } from '../programs/submission.ts';
import { usualSeeds, type SuiteEntry } from '../suites/choose-scenarios.ts';
import { MAX_TRACE_EVENTS } from '../run/trace-tail.ts';
import { ScenarioRun } from './scenario-run.ts';
import { createSeed } from '../base/seeds.ts';

/** The part of the passing runs that is run twice: a nondeterministic program shows itself. */
const RECHECKED_PART = 0.05;

/**
 * A run that shows a lack of progress can hardly be shortened. Repeating a longer one than this, to
 * trace it and to save it, takes as long as several scenarios.
 */
const MAX_TRACED_EVENTS = 4000;

/** What is run, with which seeds, and in which order. */
export type ScenarioOptions = {
  readonly target: GradeTarget;
  /** The index.ts of what is graded; the student's unless said. */
  readonly entry?: string | undefined;
  /** What stands below it; the labs beside it unless said. */
  readonly base?: Base | undefined;
  /** The step that the student works on: its scenarios are run first. */
  readonly currentStep?: string | undefined;
  /** Scenarios that are run before the others. */
  readonly first?: readonly string[];
  /** Runs so many seeds of each scenario, or of some, instead of the manifest's numbers. */
  readonly seeds?: number | Readonly<Record<string, number>> | undefined;
  /** Runs this one seed. */
  readonly seed?: number | undefined;
  readonly salt?: string | undefined;
  readonly keepGoing?: boolean | undefined;
  /** The report shows one run at most, which can be traced later. */
  readonly showsOneRun?: boolean;
  /** Failures of earlier grades, which are run first. */
  readonly savedFailures?: readonly Capsule[];
  /** Ends the grade early, with what has an end by then. */
  readonly signal?: AbortSignal;
};

/** All that a grade is given. On Node it comes from files and processes, in a page from workers. */
export type GradeSetup = {
  readonly suite: readonly SuiteEntry[];
  readonly submission: Submission;
  /** The flags that name the submission in a command. */
  readonly programFlags: readonly string[];
  readonly pool: HostPool;
  /** Is given the tasks: the pool itself, or something before it that keeps their results. */
  readonly runner: TaskRunner;
};

/** Seeds for a scenario, and how many of them are enough if all witnesses have been seen. */
type SeedChoice = { readonly seeds: RunTask['seeds']; readonly enough: number };

/**
 * Chooses a scenario's seeds. Those beyond `enough` run only while a witness is missing. Asking for
 * fewer seeds doesn't shorten that search, so it can't change whether the witness is found.
 */
export function chooseSeeds(entry: SuiteEntry, options: ScenarioOptions): SeedChoice {
  const { target, seeds, seed, salt } = options;
  const one = (number: number) => ({ number, seed: createSeed(entry.id, number, salt) });
  if (seed !== undefined) return { seeds: [one(seed)], enough: 1 };
  const asked = typeof seeds === 'object' ? seeds[entry.id] : seeds;
  const usual = usualSeeds(target.lab, entry.scenario);
  const enough = asked ?? usual;
  const length = 2 * Math.max(enough, usual);
  return { seeds: Array.from({ length }, (_, i) => one(i + 1)), enough };
}

type ScenarioTask = { readonly entry: SuiteEntry } & SeedChoice;

/**
 * The order in which scenarios are finished. The first part that was asked for comes first, so that
 * its rows appear soon. Then the long ones, so that no core is idle at the end: swarms, then the
 * stories of later parts.
 */
export function orderTasks<T extends ScenarioTask>(tasks: readonly T[]): T[] {
  const first = tasks.filter(({ entry }) => entry.part === tasks[0]?.entry.part);
  const later = tasks.slice(first.length).toReversed();
  return [...first, ...later.toSorted((a, b) => b.seeds.length - a.seeds.length)];
}

/** The scenarios that the student waits for: those of their step, and those that failed last. */
function listUrgent<T extends ScenarioTask>(tasks: readonly T[], options: ScenarioOptions): T[] {
  const { first = [], savedFailures = [], currentStep } = options;
  const failed = new Set([...first, ...savedFailures.map(({ scenario }) => scenario)]);
  const ofStep = tasks.filter(({ entry }) => entry.scenario.steps[0] === currentStep);
  return [...new Set([...ofStep, ...tasks.filter(({ entry }) => failed.has(entry.id))])];
}

function createRun(
  { entry: { id, loadError }, seeds, enough }: ScenarioTask,
  submission: Submission,
  runner: TaskRunner,
  { keepGoing = false, showsOneRun = false }: ScenarioOptions,
): ScenarioRun {
  const program = submission.forScenario(id);
  const task = {
    type: 'run',
    scenario: id,
    seeds,
    enough,
    keepGoing,
    recheck: RECHECKED_PART,
    tail: MAX_TRACE_EVENTS,
    leavesEndlessUntraced: true,
    ...(showsOneRun && { maxTracedEvents: MAX_TRACED_EVENTS }),
    ownLabs: program.ownLabs.map((lab) => lab.id),
  } as const;
  return new ScenarioRun(task, async (part) =>
    loadError ? { kind: 'broken', error: loadError } : runner.run(program, part),
  );
}

function judgeTask(
  { entry, seeds, enough }: ScenarioTask,
  settled: TaskOutcome,
  { submission, programFlags }: GradeSetup,
  options: ScenarioOptions,
): ResultRow {
  const { lab, step } = options.target;
  // `--seed N` reproduces a single run, which needn't reach every witness.
  const whole = seeds.length >= usualSeeds(lab, entry.scenario);
  const { findPlaces, ownLabs } = submission.forPart(entry.part.id);
  const row = judgeScenario(entry, seeds, whole, settled, findPlaces, enough);
  // A grade of one step runs too few scenarios of the other steps to judge them.
  const steps = step === undefined ? row.steps : [step];
  const explained = explainUnstarted({ ...row, steps }, entry.part, submission);
  const found = addFirstTodo(explained, lab, submission.readFile);
  const counted = options.keepGoing ? addFailedSeeds(found) : found;
  return addReplayCommand(addLowerLabs(counted, lab, ownLabs), programFlags, options.salt);
}

function addFailedSeeds(row: ResultRow): ResultRow {
  const { failure, seeds } = row;
  if (!failure?.trace || row.verdict === 'not-started') return row;
  return { ...row, failure: { ...failure, failedSeeds: seeds.ran - seeds.passed } };
}

type StartedTask = ScenarioTask & { readonly run: ScenarioRun };

/**
 * The order that shows a failure soonest: the first seed of every scenario, and only then the
 * others. Both times, the urgent scenarios come first.
 */
function planWork(
  tasks: readonly StartedTask[],
  options: ScenarioOptions,
): { readonly task: StartedTask; readonly batch: number }[] {
  const urgent = listUrgent(tasks, options);
  const plan = (others: readonly StartedTask[], from: number, to?: number) =>
    [...new Set([...urgent, ...others])].flatMap((task) =>
      task.run.batches.slice(from, to).map((batch) => ({ task, batch })),
    );
  return [...plan(tasks, 0, 1), ...plan(orderTasks(tasks), 1)];
}

/** Runs the scenarios, and tells what happens meanwhile. @returns their rows, in their order */
export function runScenarios(
  chosen: readonly SuiteEntry[],
  setup: GradeSetup,
  options: ScenarioOptions,
): AsyncGenerator<GradeEvent, ResultRow[]> {
  const { submission, pool, runner } = setup;
  const tasks = chosen.map((entry): StartedTask => {
    const task = { entry, ...chooseSeeds(entry, options) };
    return { ...task, run: createRun(task, submission, runner, options) };
  });
  const events = streamEvents<GradeEvent, void>(async (emit) => {
    pool.onProgress = (id, done) => {
      const task = tasks.find(({ entry }) => entry.id === id);
      if (task) emit({ type: 'progress', id, done: task.run.countProgress(done), of: task.enough });
    };
    const work = planWork(tasks, options);
    const all = runConcurrently(work, runner.jobs, async ({ task, batch }) => {
      // The next grade may need a shared pool: no run of this one may begin any more.
      if (options.signal?.aborted) return;
      const settled = await task.run.runBatch(batch);
      if (!settled) return;
      const judge = (outcome: TaskOutcome): ResultRow => judgeTask(task, outcome, setup, options);
      const row = await findBrokenRule(judge(settled), async () =>
        judge(await task.run.explainVacuous()),
      );
      emit({ type: 'verdict', row });
      emit({ type: 'row', row });
    });
    await Promise.race([all, resolveOnAbort(options.signal, undefined)]);
  });
  const ids = chosen.map(({ id }) => id);
  return sortRows(ids, events);
}
