/**
 * Implements `npm run explore`. It runs a scripted scenario as written, then reruns it with each
 * single fault and, if the budget allows, each pair. The faults of one run are called a *plan*. A
 * fault is a crash or a lost, duplicated or delayed message. Sandboxed workers run the plans in
 * batches.
 */
import type { LabKit } from '../../kit/lab-kit.ts';
import { openLabPool } from '../../engine/parent/grade.ts';
import { BundleError } from '../../engine/parent/bundle/bundle-submission.ts';
import type { DependencySource } from '../../engine/parent/submission/base-names.ts';
import type { ExploreTask, PlansResult, ShrinkTask } from '../../engine/protocol/messages.ts';
import { runConcurrently } from '../../util/run-concurrently.ts';
import { saveExploredFailure } from '../saved/saved-failures.ts';
import { judgeScenario, type GradedScenario } from '../../engine/parent/score/score.ts';
import { shrinkFailures } from '../../engine/parent/explain/shrink-failures.ts';
import { readSubmission, type Program } from '../../engine/parent/submission/submission.ts';
import type { ProcessPool } from '../../engine/parent/pool/process-pool.ts';
import type { SuiteEntry } from '../../engine/parent/scenarios/suite.ts';
import type { TaskOutcome } from '../../engine/protocol/task-outcome.ts';
import { MAX_TRACE_EVENTS } from '../../engine/run/trace-tail.ts';
import { addEvidence } from '../../engine/parent/explain/add-evidence.ts';
import { createSeed } from '../../engine/protocol/seeds.ts';
import type { Lab } from '../../kit/manifest.ts';
import { rulesUnderFaults, countPlans } from '../../engine/protocol/exploring.ts';

/** The total event budget across all runs. With a larger budget, exploring would take minutes. */
const MAX_EVENTS = 400_000;
const PLANS_PER_TASK = 100;

export type Exploration = {
  /** Whether the scenario passes without injected faults. If not, no plan was tried. */
  readonly doesPass: boolean;
  /** The number of single faults that can be injected into the scenario. */
  readonly faultCount: number;
  /** The maximum number of faults per plan, or 0 if the scenario is too long to explore. */
  readonly faultsPerPlan: 0 | 1 | 2;
  readonly planCount: number;
  /** Shorter scenarios from the same part, to suggest if this scenario is too long to explore. */
  readonly shorter?: readonly string[];
  /** The failure of the lowest-numbered failing plan. */
  readonly failure?: GradedScenario;
};

export type ExploreOptions = {
  readonly lab: Lab;
  readonly kit: LabKit;
  readonly entry: string; // The path of the program's index.ts.
  readonly base?: DependencySource | undefined; // `--base`: whose code runs for the earlier labs.
  readonly onProgress?: (done: number, of: number) => void;
};

/** Chooses how many faults to inject per run: two if the event budget allows, else one or none. */
export function choosePlans(
  faultCount: number,
  eventsPerRun: number,
): Pick<Exploration, 'faultsPerPlan' | 'planCount'> {
  const hasTimeFor = (plans: number): boolean => plans * eventsPerRun <= MAX_EVENTS;
  const singlesAndPairs = countPlans(faultCount);
  if (hasTimeFor(singlesAndPairs)) return { faultsPerPlan: 2, planCount: singlesAndPairs };
  if (hasTimeFor(faultCount)) return { faultsPerPlan: 1, planCount: faultCount };
  return { faultsPerPlan: 0, planCount: 0 };
}

type FailedPlan = { readonly plan: number; readonly outcome: TaskOutcome<ExploreTask> };

/** Finds the first failing plan. Tasks start in order, so no earlier plan is skipped. */
async function findFirstFailure(
  planCount: number,
  jobs: number,
  run: (plans: ExploreTask['plans']) => Promise<TaskOutcome<ExploreTask>>,
  onProgress: (done: number) => void,
): Promise<FailedPlan | undefined> {
  const batchStarts = Array.from(
    { length: Math.ceil(planCount / PLANS_PER_TASK) },
    (_, i) => i * PLANS_PER_TASK,
  );
  const failures: FailedPlan[] = [];
  let done = 0;
  await runConcurrently(batchStarts, jobs, async (from) => {
    if (failures.length > 0) return;
    const to = Math.min(planCount, from + PLANS_PER_TASK);
    const outcome = await run([from, to]);
    const failure = outcome.kind === 'result' ? outcome.result.failure : undefined;
    if (failure || outcome.kind !== 'result')
      failures.push({ plan: failure?.plan ?? from, outcome });
    onProgress((done += to - from));
  });
  return failures.toSorted((a, b) => a.plan - b.plan)[0];
}

/** Converts a batch's outcome to the format that grading reports use, treating it as one seed. */
function toScenarioOutcome(
  id: string,
  outcome: TaskOutcome<ExploreTask>,
): Parameters<typeof judgeScenario>[3] {
  if (outcome.kind !== 'result') return outcome;
  const { baseline, failure }: PlansResult = outcome.result;
  const { at: virtual, events } = failure?.run.run ?? baseline;
  const failures = failure ? [failure.run] : [];
  const counts = { ran: 1, passed: 1 - failures.length, events, virtual, wall: 0, memory: 0 };
  return { kind: 'result', result: { scenario: id, ...counts, failures, witnessed: [] } };
}

/** Shrinks the failure and saves it for `npm run replay`. */
async function shrinkFoundFailure(
  { outcome }: FailedPlan,
  entry: SuiteEntry,
  program: Program,
  workers: ProcessPool,
  { lab, kit, entry: entryFile, base }: ExploreOptions,
): Promise<GradedScenario> {
  const seeds = [{ number: 1, seed: createSeed(entry.id, 1) }];
  const seedOutcome = toScenarioOutcome(entry.id, outcome);
  const result = judgeScenario(entry, seeds, false, seedOutcome, program.mapStack);
  const shrink = (_: string, task: ShrinkTask) => workers.run(program, task);
  const faultKit = { ...kit, rules: rulesUnderFaults(kit.rules) };
  const [shrunk = result] = await shrinkFailures([result], [entry], faultKit, shrink, () => {});
  const withSourceLines = await addEvidence(shrunk, program, workers, 'proof');
  return saveExploredFailure(withSourceLines, { lab, entry: entryFile, base });
}

const createTask = (id: string, program: Program, plans: ExploreTask['plans']): ExploreTask => ({
  type: 'explore',
  scenario: id,
  seed: { number: 1, seed: createSeed(id, 1) },
  tailSize: MAX_TRACE_EVENTS,
  studentLabs: program.studentLabs.map((lab) => lab.id),
  plans,
});

/** Lists the scenarios that pass and are short enough to explore, shortest first. */
async function findShortScenarios(
  entries: readonly SuiteEntry[],
  jobs: number,
  runBaseline: (entry: SuiteEntry) => Promise<TaskOutcome<ExploreTask>>,
): Promise<string[]> {
  const short: { readonly id: string; readonly events: number }[] = [];
  await runConcurrently(entries, jobs, async (entry) => {
    const outcome = await runBaseline(entry);
    if (outcome.kind !== 'result' || outcome.result.baseline.verdict !== 'pass') return;
    const { events } = outcome.result.baseline;
    if (choosePlans(outcome.result.faultCount, events).planCount > 0)
      short.push({ id: entry.id, events });
  });
  return short.toSorted((a, b) => a.events - b.events).map(({ id }) => id);
}

/** Runs a short scenario once for each plan, and shrinks the first failure. @throws BundleError */
export async function exploreScenario(id: string, options: ExploreOptions): Promise<Exploration> {
  const { lab, entry: entryFile, base, onProgress = () => {} } = options;
  const submission = await readSubmission(lab, entryFile, base);
  if (submission instanceof BundleError) throw submission;
  const program = submission.forScenario(id);
  const { workers, suite } = await openLabPool(lab);
  try {
    const entry = suite.find((other) => other.id === id);
    if (!entry) throw new Error(`${id} is in the manifest and not in the suite`);
    const run = (plans: ExploreTask['plans']) =>
      workers.run(program, createTask(id, program, plans));
    const baselineRun = await run([0, 0]); // An empty range of plans runs only the baseline.
    // Don't explore a scenario that fails without injected faults. `npm run grade` reports that.
    if (baselineRun.kind !== 'result' || baselineRun.result.baseline.verdict !== 'pass')
      return { doesPass: false, faultCount: 0, faultsPerPlan: 0, planCount: 0 };
    const { faultCount, baseline } = baselineRun.result;
    const summary = { doesPass: true, faultCount, ...choosePlans(faultCount, baseline.events) };
    if (faultCount > 0 && summary.faultsPerPlan === 0) {
      const scripted = suite.filter(
        ({ part, scenario }) => part.id === entry.part.id && scenario.shape === 'story',
      );
      const runBaseline = (other: SuiteEntry) =>
        workers.run(program, createTask(other.id, program, [0, 0]));
      return { ...summary, shorter: await findShortScenarios(scripted, workers.jobs, runBaseline) };
    }
    const failedPlan = await findFirstFailure(summary.planCount, workers.jobs, run, (done) =>
      onProgress(done, summary.planCount),
    );
    if (!failedPlan) return summary;
    return {
      ...summary,
      failure: await shrinkFoundFailure(failedPlan, entry, program, workers, options),
    };
  } finally {
    workers.end();
  }
}
