/** Distinguishes a nondeterministic scenario from a failing or nondeterministic program. */
import type { Plugin } from 'esbuild';
import { hashText, type TraceEvent } from '#harness';
import type { GradedScenario } from '../engine/parent/score/score.ts';
import type { HostPool } from '../engine/parent/pool/host-pool.ts';
import type { Divergence, ScenarioResult, Seed, TracedRun } from '../engine/protocol/messages.ts';
import { BundleError } from '../engine/parent/bundle/bundle-submission.ts';
import {
  readSubmission,
  type Program,
  type Submission,
} from '../engine/parent/submission/submission.ts';
import { findSourceLine } from './find-source-line.ts';
import type { CustomSuite } from './custom-suite.ts';
import { listGlobalUses } from './list-outside-globals.ts';
import { listOutsideInputs } from './outside-inputs.ts';
import { chooseReference, findMissingReferences } from './references.ts';
import { rewriteSuite } from './rewrite-suite.ts';
import { runSeed } from './run-seed.ts';
import { StateDetector } from './state-detector.ts';
import { locateSuiteError } from './suite-mistakes.ts';
import { formatPlace } from './read-modules.ts';

/** The minimum number of comparisons for a short scenario, enough to expose a random choice. */
const MIN_COMPARISONS = 12;
/** How many times to rerun the reference solution on a seed that gave inconsistent results. */
const SUSPECT_COMPARISONS = 200;
/** Stop comparing after this many events, so that long scenarios don't take too long. */
const MAX_EVENTS = { routine: 30_000, suspect: 500_000 };

const SKEWED_GLOBALS = '#course/grader/engine/host/assertions/skewed-globals.ts';

/**
 * Appends an import that replaces the globals in skewed-globals.ts with its versions. Skips
 * CommonJS files, which an import would break.
 */
function skewGlobals(source: string, file: string): string {
  if (!/^\s*export\b|\bexport\s*(default\b|\{)/m.test(source)) return source;
  const used = new Set(listGlobalUses(file, source, ['Date', 'Math', 'Temporal']));
  if (used.size === 0) return source;
  return `${source}\nimport { ${[...used].join(', ')} } from '${SKEWED_GLOBALS}';`;
}

/** `inputs` has the stack of each call that the suite made to `Math.random` or the clock. */
type Comparison = { readonly differs: boolean; readonly inputs: readonly string[] };

const listInputs = ({ sightings = [] }: ScenarioResult): string[] =>
  sightings.map(({ place }) => place);

const repeatSeeds = (seeds: readonly Seed[]): Seed[] =>
  Array.from({ length: Math.ceil(MIN_COMPARISONS / seeds.length) }, () => seeds).flat();

/** Whether rerunning a failed seed in the same worker gave a different result. */
const isUnstable = ({ nondeterministic, run }: TracedRun): boolean =>
  nondeterministic !== undefined || run.verdict === 'pass';

const ACTIONS = new Set(['invoke', 'fault', 'note', 'calm', 'start', 'crash', 'hold', 'tamper']);

const isAction = (event: TraceEvent | undefined): boolean =>
  event !== undefined && (ACTIONS.has(event.type) || 'forged' in event) && !('waitsSince' in event);

/**
 * Whether two runs first diverge because the scenario took different actions. Timing differences
 * are ignored, because the program can affect timing without leaving an event in the trace.
 */
const isScenarioChoice = ({ one, other }: Divergence): boolean =>
  isAction(one) && isAction(other) && one?.at === other?.at;

const describeState = (id: string): string =>
  `scenarios/${id}.ts: the suite's scenario ${id} is nondeterministic: its result depends on ` +
  'which seeds and scenarios ran before it. Look for state that is kept outside run(), ' +
  'including in the modules that it imports.';

/**
 * Repeats runs in separate worker processes, where the suite's modules are loaded afresh. The
 * workers start on first use. Call `end` to stop them.
 */
export class SuiteAuditor {
  readonly #suite: CustomSuite;
  readonly #plain: HostPool;
  readonly #skewed: HostPool;
  readonly #state: StateDetector;
  #reference: Promise<Submission | undefined> | undefined;

  constructor(suite: CustomSuite, createWorker: (plugins: readonly Plugin[]) => HostPool) {
    this.#suite = suite;
    this.#state = new StateDetector(suite, () => createWorker([]));
    this.#plain = createWorker([]);
    this.#skewed = createWorker([rewriteSuite('skew-globals', suite.folder, skewGlobals)]);
  }

  /**
   * Reruns a scenario on the reference program, and returns an error message if the same seed gives
   * different runs.
   */
  async findNondeterminism(id: string, seeds: readonly Seed[]): Promise<string | undefined> {
    const repeated = repeatSeeds(seeds);
    const { differs, inputs } = await this.#compareReference(id, repeated, MAX_EVENTS.routine);
    if (differs) return this.#describe(id, inputs);
    // Test the second seed, to detect any state left over from running the first.
    const [program, seed] = [(await this.#reference)?.forScenario(id), seeds[1] ?? seeds[0]];
    const known = program && seed && (await runSeed(this.#plain, program, id, seed));
    const hasState =
      known && (await this.#state.dependsOnEarlierRuns(program, { id, seed }, seeds, known));
    return hasState ? describeState(id) : undefined;
  }

  /**
   * Marks a result as `broken` (not graded) if it may be due to nondeterminism in the suite. It
   * isn't enough for two runs to differ, or a student could avoid a bad grade by submitting a
   * nondeterministic program.
   */
  async review(
    row: GradedScenario,
    program: Program,
    seeds: readonly Seed[],
  ): Promise<GradedScenario> {
    const { id, verdict } = row;
    if (verdict === 'not-started' || (verdict === 'broken' && !row.failure?.exceeded)) return row;
    const located = locateSuiteError(row, this.#suite);
    const isBuiltIn = this.#suite.entries.some((entry) => entry.id === id && entry.isBuiltIn);
    if (isBuiltIn || located.verdict === 'broken') return located;
    const text = await (verdict === 'pass'
      ? this.#auditPass(id, program, seeds.slice(0, row.seeds.ran))
      : this.#auditFailure(row, program, seeds));
    if (text === undefined) return row;
    return {
      ...row,
      score: 0,
      verdict: 'broken',
      failure: { text, places: [], isSuiteError: true },
    };
  }

  end(): void {
    this.#plain.end();
    this.#skewed.end();
    this.#state.end();
  }

  async #auditFailure(
    { id, failure, seeds: { ran } }: GradedScenario,
    program: Program,
    seeds: readonly Seed[],
  ): Promise<string | undefined> {
    // After a hang or a missed coverage condition, there is no failing run to repeat.
    if (!failure?.trace || failure.isFromDiagnosticRerun) return this.findNondeterminism(id, seeds);
    return (
      (await this.#findCause(id, failure.trace, program, seeds.slice(0, ran))) ??
      this.#findState(id, failure.trace, program, seeds)
    );
  }

  /** Reruns the passing seeds, but only if the suite's code could be nondeterministic. */
  async #auditPass(
    id: string,
    program: Program,
    seeds: readonly Seed[],
  ): Promise<string | undefined> {
    if ((await listOutsideInputs(this.#suite)).length === 0) return undefined;
    let events = 0;
    for (const seed of repeatSeeds(seeds)) {
      const result = await this.#runSkewed(program, id, seed);
      // A timeout may be due to load, so it says nothing about the suite.
      if (!result) break;
      if (!result.passed) return this.#describe(id, listInputs(result));
      events += result.events;
      if (events >= MAX_EVENTS.routine) break;
    }
    return undefined;
  }

  /**
   * Runs a seed with the skewed globals. If the run doesn't finish, retries with the real ones.
   */
  async #runSkewed(program: Program, id: string, seed: Seed): Promise<ScenarioResult | undefined> {
    return (
      (await runSeed(this.#skewed, program, id, seed)) ?? runSeed(this.#plain, program, id, seed)
    );
  }

  async #findState(
    id: string,
    trace: TracedRun,
    program: Program,
    seeds: readonly Seed[],
  ): Promise<string | undefined> {
    const target = { id, seed: { number: trace.number, seed: trace.seed } };
    const failed = { digests: hashText(trace.run.digest).toString(36), passed: 0 };
    const repeated = trace.isUntraced || isUnstable(trace) ? undefined : failed;
    const hasState = await this.#state.dependsOnEarlierRuns(program, target, seeds, repeated);
    return hasState ? describeState(id) : undefined;
  }

  async #findCause(
    id: string,
    trace: TracedRun,
    program: Program,
    seeds: readonly Seed[],
  ): Promise<string | undefined> {
    const own = await this.#repeatFailure(id, trace, program);
    if (!own.differs) return undefined;
    const divergence = trace.nondeterministic?.divergence;
    const canVary = own.inputs.length > 0 || (await listOutsideInputs(this.#suite)).length > 0;
    if (canVary || (divergence && isScenarioChoice(divergence)))
      return this.#describe(id, own.inputs);
    const { number, seed } = trace;
    const suspect = Array.from({ length: SUSPECT_COMPARISONS }, () => ({ number, seed }));
    const reference = await this.#compareReference(id, [...suspect, ...seeds], MAX_EVENTS.suspect);
    return reference.differs ? this.#describe(id, reference.inputs) : undefined;
  }

  async #repeatFailure(id: string, trace: TracedRun, program: Program): Promise<Comparison> {
    const { number, seed, run } = trace;
    const inputs: string[] = [];
    let differs = isUnstable(trace);
    for (let i = 0; i < MIN_COMPARISONS && i * run.events < MAX_EVENTS.routine; i++) {
      const result = await this.#runSkewed(program, id, { number, seed });
      if (!result) break;
      inputs.push(...listInputs(result));
      const again = result.failures[0]?.run;
      differs ||= again?.digest !== run.digest || again.verdict !== run.verdict;
    }
    return { differs, inputs };
  }

  /**
   * Compares the reference program's runs in two workers. One worker runs each seed twice, so that
   * a module-level counter in the suite would differ between the workers.
   */
  async #compareReference(
    id: string,
    seeds: readonly Seed[],
    maxEvents: number,
  ): Promise<Comparison> {
    const program = (await (this.#reference ??= this.#readReference()))?.forScenario(id);
    const inputs: string[] = [];
    let events = 0;
    for (const seed of seeds) {
      if (!program || events >= maxEvents) break;
      const outcomes = await Promise.all([
        runSeed(this.#plain, program, id, seed),
        this.#runSkewed(program, id, seed),
        this.#runSkewed(program, id, seed),
      ]);
      const results = outcomes.filter((result) => result !== undefined);
      inputs.push(...results.flatMap(listInputs));
      const variants = new Set(results.map(({ digests, passed }) => `${digests} ${passed}`));
      const hasUnstableFailure = results.some(
        ({ failures: [first] }) => first && isUnstable(first),
      );
      if (variants.size > 1 || hasUnstableFailure) return { differs: true, inputs };
      events += results.length < outcomes.length ? Infinity : (results[0]?.events ?? 0);
    }
    return { differs: false, inputs };
  }

  async #readReference(): Promise<Submission | undefined> {
    if (findMissingReferences(this.#suite).length > 0) return undefined;
    const read = await readSubmission(this.#suite.lab, chooseReference(this.#suite));
    return read instanceof BundleError ? undefined : read;
  }

  async #describe(id: string, inputs: readonly string[]): Promise<string> {
    const { folder } = this.#suite;
    const file = `scenarios/${id}.ts`;
    const source = findSourceLine([...new Set(inputs)].join('\n'), folder);
    const place = source ? formatPlace(folder, source.file, source.line) : file;
    const listed = await listOutsideInputs(this.#suite);
    const input = listed.find((one) => one.place.startsWith(file)) ?? listed[0];
    const suspect = input ? `${input.name} at ${input.place}` : 'Math.random, the real clock';
    const advice = source
      ? 'This line reads Math.random or the real clock. Use story.dice and story.now().'
      : `Look for ${suspect}, or state that is kept outside run().`;
    return (
      `${place}: the suite's scenario ${id} is nondeterministic: one seed gave two different ` +
      `runs. ${advice}`
    );
  }
}
