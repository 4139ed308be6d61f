/** Detects state that a suite's modules carry from one run to the next. */
import { deriveSeed } from '../engine/parent/scenarios/salt.ts';
import type { HostPool } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult, Seed } from '../engine/protocol/messages.ts';
import type { Program } from '../engine/parent/submission/submission.ts';
import type { CustomSuite } from './custom-suite.ts';
import { runSeed } from './run-seed.ts';

type Run = { readonly id: string; readonly seed: Seed };
type Outcome = Pick<ScenarioResult, 'digests' | 'passed'>;
type Observation = Outcome & Pick<ScenarioResult, 'witnessed'>;

/**
 * Enough repetitions that a nondeterministic program is unlikely to give the same results twice.
 */
const REPETITIONS = 12;
/** Stop starting new runs after this many events, so that long scenarios don't take too long. */
const MAX_EVENTS = 100_000;

const areEqual = (values: readonly unknown[]): boolean =>
  new Set(values.map((value) => JSON.stringify(value))).size <= 1;

/**
 * Runs scenarios in different orders and compares the outcomes. Each order gets a fresh host
 * (worker process), and only one host runs at a time. Call `end` when you are done.
 */
export class StateDetector {
  readonly #ids: readonly string[];
  readonly #createWorker: () => HostPool;
  /** IDs of scenarios that hung. They aren't run again, to save time. */
  readonly #hung = new Set<string>();
  #turn: Promise<unknown> = Promise.resolve();
  #worker: HostPool | undefined;
  #hasEnded = false;

  constructor({ entries }: CustomSuite, createWorker: () => HostPool) {
    this.#ids = entries.filter((one) => !one.isBuiltIn && !one.loadError).map(({ id }) => id);
    this.#createWorker = createWorker;
  }

  /**
   * Checks whether running other seeds and scenarios first changes the outcome of `target`. The
   * program is reloaded for every run, so a reproducible change must come from state in the suite.
   * A change that can't be reproduced exactly is ignored.
   * @param known an outcome of `target` that was seen repeatedly in a previously used host
   */
  async dependsOnEarlierRuns(
    program: Program,
    target: Run,
    seeds: readonly Seed[],
    known?: Outcome,
  ): Promise<boolean> {
    const otherSeeds = seeds.filter(({ number }) => number !== target.seed.number).slice(0, 2);
    const others = [
      ...this.#ids
        .filter((id) => id !== target.id)
        .map((id) => ({ id, seed: { number: 1, seed: deriveSeed(id, 1, {}) } })),
      ...otherSeeds.map((seed) => ({ id: target.id, seed })),
    ];
    // Rerun the target after each of the others, since one scenario may undo another's changes.
    const alternating = others.flatMap((other) => [other, target]);
    const observeBothOrders = async (): Promise<Observation[]> => {
      const repeated = Array.from({ length: REPETITIONS }, () => target);
      return [
        ...(await this.#observe(program, target, [target, ...alternating, ...repeated])),
        ...(await this.#observe(program, target, [...others, target, ...repeated])),
      ];
    };
    const varies = (seen: readonly Observation[]): boolean =>
      !areEqual(seen) ||
      seen.some((one) => known && (one.digests !== known.digests || one.passed !== known.passed));
    // Start with a quick check, so that a scenario without shared state needs only one host.
    if (!varies(await this.#observe(program, target, [target, ...alternating]))) return false;
    const seen = await observeBothOrders();
    return varies(seen) && areEqual([seen, await observeBothOrders()]);
  }

  end(): void {
    this.#hasEnded = true;
    this.#worker?.end();
  }

  /** Performs `runs` in a fresh host, and returns the outcome of each run of `target`. */
  #observe(program: Program, target: Run, runs: readonly Run[]): Promise<Observation[]> {
    const observing = this.#turn.then(async () => {
      if (this.#hasEnded) return [];
      const worker = (this.#worker = this.#createWorker());
      const seen: Observation[] = [];
      let events = 0;
      for (const run of runs) {
        const isStillNeeded = run === target && seen.length === 0;
        if (this.#hung.has(run.id) || (events >= MAX_EVENTS && !isStillNeeded)) continue;
        const result = await runSeed(worker, program, run.id, run.seed);
        events += result?.events ?? 0;
        if (!result) this.#hung.add(run.id);
        else if (run === target) {
          const { digests = '', passed, witnessed } = result;
          seen.push({ digests, passed, witnessed });
        }
      }
      return seen;
    });
    this.#turn = Promise.allSettled([observing]).then(() => this.#worker?.end());
    return observing;
  }
}
