import { CPU_MS_PER_SEED, MAX_CPU_MS } from '../../protocol/limits.ts';
import type { RunTask, ScenarioResult } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';
import { keepWorst } from '../../../kit/costs.ts';

const MAX_DIAGNOSTIC_SEEDS = 2;

/** Seeds per batch. It's fixed so that results and cache keys don't depend on the core count. */
const BATCH_SIZE = 20;

/** Merges the results of two batches, as if one task had run all their seeds. */
function mergeResults(earlier: ScenarioResult, later: ScenarioResult): ScenarioResult {
  // Only the first failure is shown, so the others don't need their traces.
  const failures = later.failures.map((failure) =>
    earlier.failures.length > 0 ? { ...failure, tail: [] } : failure,
  );
  const { hasPrints: _, hasGivenUp, ...rest } = later;
  return {
    ...rest,
    ...(earlier.hasPrints && { hasPrints: true }),
    ...(earlier.hasGivenUp && hasGivenUp && { hasGivenUp }),
    ran: earlier.ran + later.ran,
    passed: earlier.passed + later.passed,
    failures: [...earlier.failures, ...failures],
    witnessed: [...new Set([...earlier.witnessed, ...later.witnessed])],
    missedWitnessReasons: { ...later.missedWitnessReasons, ...earlier.missedWitnessReasons },
    ...(earlier.measured && { measured: keepWorst(earlier.measured, later.measured) }),
    ...(earlier.warnings && { warnings: earlier.warnings }),
    digests: [earlier.digests, later.digests].filter(Boolean).join(' '),
    events: earlier.events + later.events,
    virtual: earlier.virtual + later.virtual,
    wall: earlier.wall + later.wall,
  };
}

function mergeOutcomes(earlier: ScenarioResult | undefined, later: TaskOutcome): TaskOutcome {
  if (!earlier) return later;
  if (later.kind === 'hung') return { ...later, done: earlier.ran + later.done };
  return later.kind === 'result'
    ? { ...later, result: mergeResults(earlier, later.result) }
    : later;
}

/**
 * Returns the index of each batch's first seed. The seeds past `minSeeds` are spares, which run
 * only until the scenario's coverage conditions (`witnesses`) are met. They go in the last batch.
 */
function listBatchStarts({ seeds, minSeeds = seeds.length }: RunTask): number[] {
  if (seeds.length === 1) return [0];
  if (minSeeds <= 1 + BATCH_SIZE) return [0, 1];
  const length = Math.ceil((minSeeds - 1) / BATCH_SIZE);
  return [0, ...Array.from({ length }, (_, i) => 1 + i * BATCH_SIZE), minSeeds];
}

/**
 * Runs a scenario's seeds in batches, which several workers can take at once. The first seed is a
 * batch of its own, because most bugs show up there. Outcomes are merged in seed order, so the
 * result doesn't depend on which batch finishes first.
 */
export class ScenarioRun {
  readonly #task: RunTask;
  readonly #run: (task: RunTask) => Promise<TaskOutcome>;
  readonly #starts: readonly number[];
  /** Outcomes that are waiting for an earlier batch. */
  readonly #finished = new Map<number, TaskOutcome>();
  /** The combined result so far. `#next` is the first batch that it doesn't include. */
  #merged: ScenarioResult | undefined;
  #next = 0;
  #isLastBatchDeferred = false;
  #isSettled = false;
  #progress = 0;

  constructor(task: RunTask, run: (task: RunTask) => Promise<TaskOutcome>) {
    this.#task = task;
    this.#run = run;
    this.#starts = listBatchStarts(task);
  }

  /** The batch indexes. Call `runBatch` once with each. */
  get batches(): number[] {
    return [...this.#starts.keys()];
  }

  /**
   * Returns a lower bound on the number of finished seeds, not counting spare seeds.
   * @param doneInBatch how many seeds a batch that is still running has finished
   */
  countProgress(doneInBatch: number): number {
    this.#progress = Math.max(this.#progress, (this.#merged?.ran ?? 0) + doneInBatch);
    return Math.min(this.#progress, this.#task.minSeeds ?? Infinity);
  }

  /** Runs one batch. Exactly one call returns the scenario's outcome; the rest return undefined. */
  async runBatch(batch: number): Promise<TaskOutcome | undefined> {
    if (this.#isSettled) return undefined;
    const lastBatch = this.#starts.length - 1;
    // The last batch depends on the coverage from all earlier batches. Defer it instead of blocking
    // a worker. It will run as soon as the earlier batches have finished.
    if (batch === lastBatch && this.#next < lastBatch) {
      this.#isLastBatchDeferred = true;
      return undefined;
    }
    this.#finished.set(batch, await this.#run(this.#createTask(batch)));

    const finalOutcome = this.#mergeFinished(lastBatch);
    if (finalOutcome) return finalOutcome;
    return this.#isLastBatchDeferred ? this.runBatch(lastBatch) : undefined;
  }

  /** Merges the batches that are next in seed order. Returns the outcome if they settle it. */
  #mergeFinished(lastBatch: number): TaskOutcome | undefined {
    if (this.#isSettled) return undefined;
    for (;;) {
      const ready = this.#finished.get(this.#next);
      if (!ready) return undefined;
      this.#finished.delete(this.#next);

      const outcome = mergeOutcomes(this.#merged, ready);
      this.#merged = outcome.kind === 'result' ? outcome.result : undefined;
      const hasFailed =
        !this.#merged || (this.#merged.failures.length > 0 && !this.#task.keepGoing);
      this.#isSettled = hasFailed || this.#next === lastBatch;
      if (this.#isSettled) return outcome;
      this.#next++;
    }
  }

  #createTask(batch: number): RunTask {
    const { givesUpAfter, ...task } = this.#task;
    const { seeds, minSeeds = seeds.length } = task;
    const [from = 0, to] = this.#starts.slice(batch, batch + 2);
    // Spare seeds only add coverage, which no longer matters after a failure.
    const lastBatchEnd = this.#merged?.failures.length ? minSeeds : seeds.length;
    const mayGiveUp = to === undefined && this.#merged?.hasGivenUp && givesUpAfter !== undefined;
    return {
      ...task,
      ...(mayGiveUp && { givesUpAfter: givesUpAfter - from }),
      seeds: seeds.slice(from, to ?? lastBatchEnd),
      minSeeds: (to ?? minSeeds) - from,
      ...(to === undefined && this.#merged && { witnessed: this.#merged.witnessed }),
      // Add the earlier seeds' CPU allowance, so that batching doesn't tighten the time limit.
      ...(from > 1 && { maxCpuMs: MAX_CPU_MS + CPU_MS_PER_SEED * (from - 1) }),
    };
  }

  /** Reruns the first seeds with extra rules that may explain a missed coverage condition. */
  rerunWithExtraRules(): Promise<TaskOutcome> {
    const seeds = this.#task.seeds.slice(0, MAX_DIAGNOSTIC_SEEDS);
    return this.#run({
      ...this.#task,
      seeds,
      minSeeds: seeds.length,
      rerunRate: 0,
      keepGoing: false,
      addsDiagnosticRules: true,
    });
  }
}
