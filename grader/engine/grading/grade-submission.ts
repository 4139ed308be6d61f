/** The whole of a grade, on Node and in a page alike: it reads no file, and starts no process. */
import type { LabKit } from '../../kit/lab-kit.ts';
import type { Lab } from '../../kit/manifest.ts';
import { resolveOnAbort } from '../base/resolve-on-abort.ts';
import { streamEvents } from '../base/stream-events.ts';
import type { ShrinkTask } from '../host/protocol.ts';
import { recheckFailures } from '../host/recheck-failures.ts';
import type { TaskOutcome } from '../host/task-outcome.ts';
import { findStepOfTest, runTableTests } from '../open-tests/table-tests.ts';
import { addCode } from '../recording/add-code.ts';
import { compareWithReference } from '../run/compare-with-reference.ts';
import { shrinkFailures } from '../shrink/shrink-failures.ts';
import { usualSeeds, type SuiteEntry } from '../suites/choose-scenarios.ts';
import { explainUnstarted } from './explain-unstarted.ts';
import { addFirstTodo } from './first-todo.ts';
import type { GradeEvent } from './grade-events.ts';
import {
  chooseSeeds,
  runScenarios,
  type GradeSetup,
  type ScenarioOptions,
} from './run-scenarios.ts';
import { judgeScenario, scoreParts, type ResultRow } from './score.ts';
import { traceEndlessRun } from './trace-endless-run.ts';
import { findFirstFailure, listFailures } from './order-failures.ts';
import { hideScenarios, type HidingSuite } from '../suites/hide-scenarios.ts';
import type { Grade } from './grade-result.ts';

export type GradeOptions = ScenarioOptions & {
  /** One scenario, or some. */
  readonly only?: string | readonly string[] | undefined;
  readonly jobs?: number | undefined;
  /** Runs nothing again whose result an earlier grade has kept. Never for a grade that counts. */
  readonly keepsResults?: boolean;
  /** The program is the course's skeleton, which every scenario finds not started. */
  readonly isUntouched?: boolean;
  /** Finds the shortest story of each failure. */
  readonly shrinkWith?: LabKit | undefined;
  /** Only the run of the failure to fix first will be shown, so the others are not shrunk. */
  readonly shrinksFirstOnly?: boolean;
  /** After a failure, the tables of its step are run, too. They change no score. */
  readonly triesOpenTests?: boolean;
  /** A failure keeps the code of its runs, and not only the lines of its proof. */
  readonly keepsCode?: boolean;
  /** A failure that this suite hides is not the first one. */
  readonly hiddenBy?: HidingSuite | undefined;
};

export type { Grade };

/** Runs the chosen scenarios, scores them, and explains what fails. */
export async function* gradeSubmission(
  chosen: readonly SuiteEntry[],
  setup: GradeSetup,
  options: GradeOptions,
): AsyncGenerator<GradeEvent, Grade> {
  const { target, signal, savedFailures = [], shrinkWith: kit } = options;
  const { lab } = target;
  const { suite, submission, runner } = setup;
  if (savedFailures.length > 0) {
    const rechecked = recheckFailures(savedFailures, submission, runner);
    const failures = await Promise.race([rechecked, resolveOnAbort(signal, [])]);
    yield { type: 'rechecked', failures };
  }
  // The next grade may need a shared pool: no run of this one may begin any more.
  if (signal?.aborted) return { lab, rows: [], parts: [], stopped: true };
  const rows = yield* runChosen(chosen, setup, options);
  const parts = scoreParts(lab, rows, suite);
  const asked = parts.map(({ part }) => part);
  const substitutions = submission.describeSubstitutions(asked);
  const remarks = submission.listRemarks(asked);
  const base = options.base && { base: options.base };
  const graded = { lab, rows, parts, ...base, substitutions, remarks };
  if (rows.length < chosen.length) return { ...graded, stopped: true };
  if (!kit) return graded;
  const explained = yield* explainFailures(graded, kit, setup, options);
  if (!options.triesOpenTests || signal?.aborted) return explained;
  return Promise.race([addOpenTests(explained, kit, setup), resolveOnAbort(signal, explained)]);
}

/** A table that fails names a function and its arguments, which is the cheapest clue of all. */
async function addOpenTests(graded: Grade, kit: LabKit, setup: GradeSetup): Promise<Grade> {
  const { lab } = graded;
  const { step = '' } = listFailures(graded, kit).find(({ row }) => row.verdict !== 'broken') ?? {};
  const part = lab.parts.find(({ id }) => step.startsWith(id));
  if (!part) return graded;
  const all = await runTableTests(part, setup.submission, setup.runner);
  const results = all.filter(({ title }) => (findStepOfTest(title) ?? step) <= step);
  return { ...graded, openTests: { part: part.id, results } };
}

/** The row of a scenario that was not run. The course's tests run them all on the skeletons. */
const createUnstartedRow = (
  { id, part, scenario }: SuiteEntry,
  asked: number,
  step = scenario.steps[0],
): ResultRow => ({
  id,
  part: part.id,
  steps: scenario.steps,
  title: scenario.title,
  note: scenario.note,
  points: scenario.points,
  score: 0,
  verdict: 'not-started',
  seeds: { asked, ran: 0, passed: 0 },
  events: 0,
  virtual: 0,
  wall: 0,
  failure: { step, places: [] },
});

/** Runs the chosen scenarios; on the course's own skeletons, one of them at most. */
async function* runChosen(
  chosen: readonly SuiteEntry[],
  setup: GradeSetup,
  options: GradeOptions,
): AsyncGenerator<GradeEvent, ResultRow[]> {
  const { submission, suite } = setup;
  // A lab below that the student has written may fail before a run reaches a `todo`.
  const isKnown = ({ id, loadError }: SuiteEntry): boolean =>
    loadError === undefined && submission.forScenario(id).ownLabs.length === 0;
  if (!options.isUntouched || !chosen.every(isKnown))
    return yield* runScenarios(chosen, setup, options);
  // Only a run can say which `todo` a later part or step reaches first.
  const tried = chosen.slice(0, chosen[0] === suite[0] ? 0 : 1);
  const rows = yield* runScenarios(tried, setup, options);
  const others = chosen.slice(tried.length);
  if (options.signal?.aborted) return rows;
  if (rows.some(({ verdict }) => verdict !== 'not-started'))
    return [...rows, ...(yield* runScenarios(others, setup, options))];
  const { lab } = options.target;
  const unstarted = others.map((entry) => {
    const { enough } = chooseSeeds(entry, options);
    const step = entry === suite[0] ? entry.part.steps[0]?.id : undefined;
    const row = explainUnstarted(createUnstartedRow(entry, enough, step), entry.part, submission);
    return entry === suite[0] ? addFirstTodo(row, lab, submission.readFile) : row;
  });
  for (const row of unstarted) yield { type: 'row', row };
  return [...rows, ...unstarted];
}

/** A page has the code of a failure that its report does not show, too, if that costs little. */
const MAX_EVENTS_OF_OTHER_RUNS = 2000;

/** Finds whose mistake each failure is, the shortest run that shows it, and the code that ran. */
async function* explainFailures(
  graded: Grade,
  kit: LabKit,
  { runner, suite, submission }: GradeSetup,
  options: GradeOptions,
): AsyncGenerator<GradeEvent, Grade> {
  const { rows, lab } = graded;
  const { signal } = options;
  const seedsOf = (id: string) =>
    suite.flatMap((entry) => {
      if (entry.id !== id) return [];
      const { seeds, enough } = chooseSeeds(entry, options);
      const ran = rows.find((row) => row.id === id)?.seeds.ran ?? 0;
      return enough < usualSeeds(lab, entry.scenario)
        ? seeds.slice(0, Math.max(enough, ran))
        : seeds;
    });
  if (signal?.aborted) return graded;
  const compared = await Promise.race([
    compareWithReference(rows, seedsOf, submission, runner),
    resolveOnAbort(signal, rows),
  ]);
  if (signal?.aborted) return graded;
  const withRows = (some: readonly ResultRow[]): Grade => ({
    ...graded,
    rows: some,
    parts: scoreParts(lab, some, suite),
  });
  const { shrinksFirstOnly, hiddenBy } = options;
  const whole = withRows(compared);
  const first = findFirstFailure(hiddenBy ? hideScenarios(whole, hiddenBy) : whole, kit);
  const isShown = (id: string): boolean => !shrinksFirstOnly || id === first?.id;
  const shrunk = yield* streamEvents<GradeEvent, readonly ResultRow[]>((emit) => {
    const run = (id: string, task: ShrinkTask) => runner.run(submission.forScenario(id), task);
    const all = traceEndlessRun(compared, isShown, submission, runner).then((traced) =>
      signal?.aborted ? traced : shrinkFailures(traced, suite, kit, run, emit, isShown),
    );
    return Promise.race([all, resolveOnAbort(signal, compared)]);
  });
  if (signal?.aborted) return withRows(shrunk);
  const { keepsCode = false } = options;
  const isShort = ({ failure }: ResultRow): boolean =>
    (failure?.trace?.eventCount ?? 0) <= MAX_EVENTS_OF_OTHER_RUNS;
  const recorded = shrunk.map(async (row) =>
    isShown(row.id) || (keepsCode && isShort(row))
      ? addCode(row, submission.forScenario(row.id), runner, keepsCode ? 'tail' : 'proof')
      : row,
  );
  return withRows(await Promise.race([Promise.all(recorded), resolveOnAbort(signal, shrunk)]));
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

/** The grade of a submission that cannot be loaded. */
export function gradeUnreadable(
  lab: Lab,
  chosen: readonly SuiteEntry[],
  suite: readonly SuiteEntry[],
  sentences: readonly string[],
): Grade {
  const refused: TaskOutcome = {
    kind: 'refused',
    error: sentences[0] ?? 'the submission cannot be read',
  };
  const rows = chosen.map((entry) => judgeScenario(entry, [], true, refused, () => []));
  return { lab, rows, parts: scoreParts(lab, rows, suite), unreadable: sentences };
}
