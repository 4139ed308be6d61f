import type { MatchDatagram, Millis, Script, ScriptStep } from '#harness';
import type { RunOutcome } from '../../../kit/lab-kit.ts';
import type { Violation } from '../../../kit/monitor.ts';
import { MessageSources, type Observer } from './message-sources.ts';
import { cutScriptAt, limitEvents, splitIntoPieces } from '../../run/script-pieces.ts';
import { isSameFailure, hasScriptedMessages } from '../../protocol/shrinking.ts';

/** The time at which each event-triggered step ran. */
export type StepTimes = ReadonlyMap<ScriptStep, Millis>;

/** Runs a script (a recorded run) on the program that failed. */
export type RunScript = (
  script: Script,
  match?: MatchDatagram,
  observer?: Observer,
) => Promise<{
  readonly run: RunOutcome;
  readonly cost: number;
  readonly stepTimes?: StepTimes | undefined;
}>;

/**
 * The total cost allowed for all runs. Cost measures simulated work, not time, so a failure shrinks
 * to the same run on every machine. One unit takes about 20 microseconds.
 */
const BUDGET = 1_200_000;
/** The fixed cost per run, for creating the simulator and evaluating the program. */
const RUN_COST = 500;
/** A run with more simulator events (about two trace events each) is too long to read. */
const LONG_RUN_EVENTS = 500;
/**
 * How much the shrinker may spend without making progress before it gives up. The limit is lower
 * for long runs, which are likely to stay unreadable. It's lowest for very long liveness failures,
 * because they can't be made shorter than the rule's timeout.
 */
const MAX_STALLED_COST = { short: 400_000, long: 90_000, liveness: 50_000 } as const;
/**
 * A candidate may run for twice as many events as the last failing run, plus this many. It can be
 * longer because removing a fault, such as a pause, can add heartbeats.
 */
const MAX_ADDED_EVENTS = 5000;
/** Progress means that the events, faults or calls have dropped by more than 20%. */
const PROGRESS_RATIO = 0.8;

export type TrialOptions = {
  /** Whether the violated rule requires progress within a time limit. */
  readonly isLivenessRule?: boolean;
  /** Stop at this total cost, because an earlier attempt to shrink this failure hung there. */
  readonly maxCost?: number | undefined;
  /** Whether a script keeps the setup that its actions need. Other scripts aren't tried. */
  readonly hasSetup?: ((script: Script) => boolean) | undefined;
  /** Called after each run with the total cost so far. */
  readonly onSpent?: (cost: number) => void;
};

/** Runs candidate scripts for the shrinker until progress stalls or the budget runs out. */
export class ShrinkTrials {
  readonly #violation: Violation;
  readonly #run: RunScript;
  readonly #options: TrialOptions;
  #spent = 0;
  /** The event, fault and call counts, and the total cost, when progress was last made. */
  #progress = { sizes: [Infinity, Infinity, Infinity], spent: 0 };
  #events = 0; // The number of events in the last failing run.
  readonly #eventCounts = new WeakMap<Script, number>();
  #stepTimes: StepTimes | undefined;
  readonly #sources = new MessageSources();
  runs = 0;

  constructor(violation: Violation, run: RunScript, options: TrialOptions) {
    this.#violation = violation;
    this.#run = run;
    this.#options = options;
  }

  get isLong(): boolean {
    return this.#events > LONG_RUN_EVENTS;
  }

  get #maxStalledCost(): number {
    if (this.#options.isLivenessRule && this.#events > 2 * LONG_RUN_EVENTS)
      return MAX_STALLED_COST.liveness;
    return this.isLong ? MAX_STALLED_COST.long : MAX_STALLED_COST.short;
  }

  /** The reason to stop shrinking, or undefined if shrinking should continue. */
  get stopReason(): 'aborted' | 'budget' | 'no-gain' | undefined {
    const { maxCost = Infinity } = this.#options;
    if (this.#spent >= maxCost) return 'aborted';
    if (this.#spent >= BUDGET) return 'budget';
    return this.#spent - this.#progress.spent > this.#maxStalledCost ? 'no-gain' : undefined;
  }

  #noteProgress(events: number, script: Script): void {
    const { faults, datagramFaults, operations } = splitIntoPieces(script);
    const sizes = [events, faults.length + datagramFaults.length, operations.length];
    const previousSizes = this.#progress.sizes;
    const hasShrunk = (size: number, i: number): boolean =>
      size < PROGRESS_RATIO * (previousSizes[i] ?? 0);
    if (sizes.some(hasShrunk)) this.#progress = { sizes, spent: this.#spent };
    this.#events = events;
  }

  countEvents(script: Script): number {
    return this.#eventCounts.get(script) ?? this.#events;
  }

  isSameFailure(run: RunOutcome): boolean {
    return isSameFailure(this.#violation, run.violation);
  }

  #hasSetup(script: Script): boolean {
    return this.#options.hasSetup?.(script) ?? true;
  }

  /** Truncates a script at the last run's violation, and records it as the best so far. */
  accept(script: Script, { at, events }: RunOutcome): Script {
    // An event-triggered step may have run earlier than its recorded time. Use the actual time, so
    // that truncating the script doesn't drop the step.
    const steps = script.steps.map((step) =>
      step.at > at ? { ...step, at: this.#stepTimes?.get(step) ?? step.at } : step,
    );
    const truncated = cutScriptAt({ ...script, steps }, at);
    this.#noteProgress(events, truncated);
    this.#eventCounts.set(truncated, events);
    return truncated;
  }

  /**
   * The first script must be the original. A later one is `impossible` if it separates a scripted
   * message from the message that it answers, copies or alters.
   */
  async #runAndCharge(script: Script, match?: MatchDatagram): Promise<RunOutcome | 'impossible'> {
    let isPossible = true;
    const observer =
      this.runs === 0 ? this.#sources.learn() : this.#sources.check(() => (isPossible = false));
    const { run, cost, stepTimes } = await this.#run(
      script,
      match,
      hasScriptedMessages(script) ? observer : undefined,
    );
    this.#stepTimes = stepTimes;
    this.runs++;
    this.#spent += cost + RUN_COST;
    this.#options.onSpent?.(this.#spent);
    return isPossible ? run : 'impossible';
  }

  /** Runs a script. If it fails in the same way, returns it truncated at the violation. */
  async tryCandidate(script: Script, match?: MatchDatagram): Promise<Script | undefined> {
    if (this.stopReason || !this.#hasSetup(script)) return undefined;
    const maxEvents = this.runs === 0 ? Infinity : 2 * this.#events + MAX_ADDED_EVENTS;
    const run = await this.#runAndCharge(limitEvents(script, maxEvents), match);
    return run !== 'impossible' && this.isSameFailure(run) ? this.accept(script, run) : undefined;
  }

  /** Runs a script for the report, even over budget. Returns undefined once `maxCost` is hit. */
  async runForReport(script: Script): Promise<RunOutcome | 'impossible' | undefined> {
    if (!this.#hasSetup(script)) return 'impossible';
    if (this.stopReason === 'aborted') return undefined;
    const spentBefore = this.#spent;
    const run = await this.#runAndCharge(script);
    this.#progress.spent += this.#spent - spentBefore; // This cost doesn't count as stalling.
    return run;
  }
}
