import path from 'node:path';
import type { GradeTarget } from '../kit/manifest.ts';
import type { Capsule } from './saved/capsule.ts';
import { compareWithReference } from './compare-with-reference.ts';
import { addFirstTodo } from './first-todo.ts';
import type { GradeEvent } from './grade-events.ts';
import type { LabKit } from '../kit/lab-kit.ts';
import { solutionEntry, studentEntry } from './paths.ts';
import { createSeed, type Lab } from '../labs/index.ts';
import { BundleError } from './loader/bundle-submission.ts';
import type { Base } from './lower-labs.ts';
import type { RunTask, ShrinkTask } from './host/protocol.ts';
import { recheckFailures } from './host/recheck-failures.ts';
import { addReplayCommand } from './replay-command.ts';
import { resolveOnAbort } from './resolve-on-abort.ts';
import { runConcurrently } from './run-concurrently.ts';
import {
  addLowerLabs,
  judgeScenario,
  scoreParts,
  type PartScore,
  type ResultRow,
} from './score.ts';
import { shrinkFailures } from './shrink/shrink-failures.ts';
import { sortRows } from './sort-rows.ts';
import { streamEvents } from './stream-events.ts';
import { readSubmission, gradeRemarks, type Submission } from './submission.ts';
import { chooseScenarios, scenarioFiles, readSuite, usualSeeds, type SuiteEntry } from './suite.ts';
import type { TaskOutcome } from './host/task-outcome.ts';
import { Supervisor } from './host/supervisor.ts';
import { MAX_TRACE_EVENTS } from './trace-tail.ts';

/** The part of the passing runs that is run twice: a nondeterministic program shows itself. */
const RECHECKED_PART = 0.05;

export type GradeOptions = {
  readonly target: GradeTarget;
  /** The index.ts of what is graded; the student's unless said. */
  readonly entry?: string | undefined;
  /** What stands below it; the labs beside it unless said. */
  readonly base?: Base | undefined;
  /** One scenario, or some. */
  readonly only?: string | readonly string[] | undefined;
  /** Scenarios that are run before all others. */
  readonly first?: readonly string[];
  /** Runs so many seeds of each scenario, or of some, instead of the manifest's numbers. */
  readonly seeds?: number | Readonly<Record<string, number>> | undefined;
  /** Runs this one seed. */
  readonly seed?: number | undefined;
  readonly salt?: string | undefined;
  readonly jobs?: number | undefined;
  readonly keepGoing?: boolean | undefined;
  /** Finds the shortest story of each failure. */
  readonly shrinkWith?: LabKit | undefined;
  /** Finds the one failure whose run will be shown: the others cost less time. */
  readonly findShown?: ((result: Grade) => string | undefined) | undefined;
  /** Failures of earlier grades, which are run first. */
  readonly savedFailures?: readonly Capsule[];
  /** Ends the grade early, with what has an end by then. */
  readonly signal?: AbortSignal;
};

export type Grade = {
  readonly lab: Lab;
  readonly rows: readonly ResultRow[];
  readonly parts: readonly PartScore[];
  /** Why nothing could be run: what is wrong with the submission's text. */
  readonly unreadable?: readonly string[];
  /** Ended early: rows are missing. */
  readonly stopped?: true;
  /** Why the score is no grade, where the rows do not show it: see `explainNotGraded`. */
  readonly notGraded?: string;
  /** A budget had no room for all seeds. */
  readonly seedsCut?: true;
  /** What was asked to stand below it. */
  readonly base?: Base;
  /** Why the reference took the place of the student's lower labs. */
  readonly substitutions?: readonly string[];
  /** What else must be known of how it was graded. */
  readonly remarks?: readonly string[];
};

/** Seeds for a scenario, and how many of them are enough if all witnesses have been seen. */
type SeedChoice = { readonly seeds: RunTask['seeds']; readonly enough: number };

/** The seeds that a scenario is run at: some more than usual, if a witness takes its time. */
function chooseSeeds(entry: SuiteEntry, { target, seeds, seed, salt }: GradeOptions): SeedChoice {
  const one = (number: number) => ({ number, seed: createSeed(entry.id, number, salt) });
  if (seed !== undefined) return { seeds: [one(seed)], enough: 1 };
  const asked = typeof seeds === 'object' ? seeds[entry.id] : seeds;
  const usual = usualSeeds(target.lab, entry.scenario);
  const enough = asked ?? usual;
  const length = enough < usual ? enough : 2 * enough;
  return { seeds: Array.from({ length }, (_, i) => one(i + 1)), enough };
}

export { solutionEntry, studentEntry };

/** Hosts that run, and the scenarios that they know. */
export type OpenSuite = { readonly supervisor: Supervisor; readonly suite: SuiteEntry[] };

/** A pool of hosts for a lab, ready to run any submission. */
export async function openSupervisor(
  lab: Lab,
  jobs?: number,
  inspect?: number,
): Promise<OpenSuite> {
  const options = { jobs, inspect };
  const hopeful = new Supervisor({ lab: lab.folder, scenarios: scenarioFiles(lab) }, options);
  // Their program is made while the parent reads the suite itself.
  hopeful.prepareProgram();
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
  const { target, signal, savedFailures = [], shrinkWith: kit } = options;
  const { lab } = target;
  const { supervisor, suite } = pool ?? (await openSupervisor(lab, options.jobs));
  try {
    const chosen = chooseScenarios(suite, target, options.only);
    if (!pool) supervisor.startHosts(chosen.length);
    const submission = await readSubmission(lab, options.entry ?? studentEntry(lab), options.base);
    // Ctrl-C ends the bundler too, which then looks like a text that cannot be read.
    if (signal?.aborted) return { lab, rows: [], parts: [], stopped: true };
    if (submission instanceof BundleError) return gradeUnreadable(lab, chosen, suite, submission);
    if (savedFailures.length > 0) {
      const rechecked = recheckFailures(savedFailures, submission, supervisor);
      const failures = await Promise.race([rechecked, resolveOnAbort(signal, [])]);
      yield { type: 'rechecked', failures };
    }
    // The next grade may need a shared pool: no run of this one may begin any more.
    if (signal?.aborted) return { lab, rows: [], parts: [], stopped: true };
    const rows = yield* runScenarios(chosen, submission, supervisor, options);
    const parts = scoreParts(lab, rows, suite);
    const asked = parts.map(({ part }) => part);
    const substitutions = submission.describeSubstitutions(asked);
    const remarks = gradeRemarks(submission, lab, asked);
    const base = options.base && { base: options.base };
    const graded = { lab, rows, parts, ...base, substitutions, remarks };
    if (rows.length < chosen.length) return { ...graded, stopped: true };
    if (!kit) return graded;
    return yield* explainFailures(graded, kit, { supervisor, suite }, submission, options);
  } finally {
    if (!pool) supervisor.end();
  }
}

/** Finds whose mistake each failure is, and the shortest run that shows it. */
async function* explainFailures(
  graded: Grade,
  kit: LabKit,
  { supervisor, suite }: OpenSuite,
  submission: Submission,
  options: GradeOptions,
): AsyncGenerator<GradeEvent, Grade> {
  const { rows, lab } = graded;
  const { signal } = options;
  const seedsOf = (id: string) =>
    suite.filter((entry) => entry.id === id).flatMap((entry) => chooseSeeds(entry, options).seeds);
  if (signal?.aborted) return graded;
  const compared = await Promise.race([
    compareWithReference(rows, seedsOf, submission, supervisor),
    resolveOnAbort(signal, rows),
  ]);
  if (signal?.aborted) return graded;
  const withRows = (some: readonly ResultRow[]): Grade => ({
    ...graded,
    rows: some,
    parts: scoreParts(lab, some, suite),
  });
  const findShown =
    options.findShown && ((some: readonly ResultRow[]) => options.findShown?.(withRows(some)));
  const shrunk = yield* streamEvents<GradeEvent, readonly ResultRow[]>((emit) => {
    const run = (id: string, task: ShrinkTask) => supervisor.run(submission.forScenario(id), task);
    const all = shrinkFailures(compared, suite, kit, run, emit, findShown);
    return Promise.race([all, resolveOnAbort(signal, compared)]);
  });
  return withRows(shrunk);
}

/** Waits for the end of a grade; `onEvent` is told what happens until then. */
export async function finishGrade(
  events: AsyncGenerator<GradeEvent, Grade>,
  onEvent: (event: GradeEvent) => void = () => {},
): Promise<Grade> {
  let result: Grade | undefined;
  // Only `yield*` sees what a generator returns, and only a loop closes it if `onEvent` throws.
  const keepResult = async function* (): AsyncGenerator<GradeEvent> {
    result = yield* events;
  };
  for await (const event of keepResult()) onEvent(event);
  return result as Grade;
}

function gradeUnreadable(
  lab: Lab,
  chosen: readonly SuiteEntry[],
  suite: readonly SuiteEntry[],
  { sentences }: BundleError,
): Grade {
  const refused: TaskOutcome = {
    kind: 'refused',
    error: sentences[0] ?? 'the submission cannot be read',
  };
  const rows = chosen.map((entry) => judgeScenario(entry, [], true, refused, () => []));
  return { lab, rows, parts: scoreParts(lab, rows, suite), unreadable: sentences };
}

type ScenarioTask = { readonly entry: SuiteEntry } & SeedChoice;

/**
 * The first part that was asked for comes first, so that its rows appear soon. Then the long ones,
 * so that no core is idle at the end: swarms, then the stories of later parts.
 * @param ids scenarios that come before all of that
 */
export function orderTasks(
  tasks: readonly ScenarioTask[],
  ids: readonly string[] = [],
): ScenarioTask[] {
  const urgent = tasks.filter(({ entry }) => ids.includes(entry.id));
  const others = tasks.filter((task) => !urgent.includes(task));
  const first = others.filter(({ entry }) => entry.part === others[0]?.entry.part);
  const later = others.slice(first.length).toReversed();
  return [...urgent, ...first, ...later.toSorted((a, b) => b.seeds.length - a.seeds.length)];
}

function runScenarios(
  chosen: readonly SuiteEntry[],
  submission: Submission,
  supervisor: Supervisor,
  options: GradeOptions,
): AsyncGenerator<GradeEvent, ResultRow[]> {
  const tasks = chosen.map((entry) => ({ entry, ...chooseSeeds(entry, options) }));
  const asked = new Map(tasks.map(({ entry, enough }) => [entry.id, enough]));
  const folder = path.dirname(options.entry ?? studentEntry(options.target.lab));
  const judged = ({ entry, seeds, enough }: ScenarioTask, settled: TaskOutcome): ResultRow => {
    // Fewer seeds than the manifest has may well miss what a scenario is about.
    const whole = enough >= usualSeeds(options.target.lab, entry.scenario);
    const { findPlaces, ownLabs } = submission.forPart(entry.part.id);
    const row = judgeScenario(entry, seeds, whole, settled, findPlaces, enough);
    const { lab, step } = options.target;
    // A grade of one step runs too few scenarios of the other steps to judge them.
    const steps = step === undefined ? row.steps : [step];
    const found = addFirstTodo({ ...row, steps }, lab, folder);
    return addReplayCommand(addLowerLabs(found, lab, ownLabs), options);
  };
  const events = streamEvents<GradeEvent, void>(async (emit) => {
    supervisor.onProgress = (id, done) =>
      emit({ type: 'progress', id, done, of: asked.get(id) ?? 0 });
    const all = runConcurrently(orderTasks(tasks, options.first), supervisor.jobs, async (task) => {
      const row = judged(task, await runOne(task, submission, supervisor, options));
      emit({ type: 'verdict', row });
      emit({ type: 'row', row });
    });
    await Promise.race([all, resolveOnAbort(options.signal, undefined)]);
  });
  return sortRows([...asked.keys()], events);
}

async function runOne(
  { entry: { id, loadError }, seeds, enough }: ScenarioTask,
  submission: Submission,
  supervisor: Supervisor,
  { keepGoing = false }: GradeOptions,
): Promise<TaskOutcome> {
  if (loadError) return { kind: 'broken', error: loadError };
  const program = submission.forScenario(id);
  const task = {
    type: 'run',
    scenario: id,
    seeds,
    enough,
    keepGoing,
    recheck: RECHECKED_PART,
    tail: MAX_TRACE_EVENTS,
    ownLabs: program.ownLabs.map((lab) => lab.id),
  } as const;
  return supervisor.run(program, task);
}
