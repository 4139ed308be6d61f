import type { MatchDatagram, Millis, Script, ScriptStep } from '#harness';
import type { RunOutcome } from '../../kit/lab-kit.ts';
import { NO_THROW, type Violation } from '../../kit/monitor.ts';
import { escapeControlChars } from '../base/escape-control-chars.ts';
import { cutScriptAt, limitEvents, splitIntoPieces } from './script-pieces.ts';

/** When a run took the steps that wait for an event. */
export type TiedSteps = ReadonlyMap<ScriptStep, Millis>;

/** Runs a script on the program that failed. */
export type RunScript = (
  script: Script,
  match?: MatchDatagram,
) => Promise<{
  readonly run: RunOutcome;
  readonly cost: number;
  readonly tiedSteps?: TiedSteps | undefined;
}>;

/**
 * What all runs together may cost. A cost counts what a run does and not seconds, so the same
 * failure shrinks to the same story on every machine. One unit takes about 20 microseconds.
 */
const BUDGET = 1_200_000;
/** What a run costs besides: making its world, and evaluating the program. */
const RUN_COST = 500;
/** Events of the simulator, each of which is about two in a trace: more are too many to read. */
const LONG_RUN_EVENTS = 500;
/**
 * The search ends when so much has been spent without a gain. A long run that gains nothing will
 * stay unreadable, above all one that must last until the time of a rule about speed is up.
 */
const PATIENCE = { short: 400_000, long: 90_000, endless: 50_000 } as const;
/** Without a long pause, a run has minutes of heartbeats. Such a candidate is given up. */
const MAX_ADDED_EVENTS = 5000;
/** A gain is a fifth fewer events, faults or calls. */
const GAIN = 0.8;

/** What makes two failures the same: the rule, and of a throw what was thrown. */
export function isSameFailure(violation: Violation, other: Violation | undefined): boolean {
  if (violation.rule !== other?.rule) return false;
  // One of them may have been made fit to be printed; and texts may be long.
  const thrown = ({ text }: Violation): string =>
    escapeControlChars(text).slice(text.indexOf(':')).slice(0, 200);
  return violation.rule !== NO_THROW || thrown(violation) === thrown(other);
}

export type TrialOptions = {
  /** The rule limits how long something may take. */
  readonly isAboutSpeed?: boolean;
  /** An earlier search was stopped after it had spent so much, so this one ends there. */
  readonly maxCost?: number | undefined;
  /** Is told after each run what all runs have cost. */
  readonly onSpent?: (cost: number) => void;
};

/** Runs candidates, as long as that gains something and there is something left to spend. */
export class ShrinkTrials {
  readonly #violation: Violation;
  readonly #run: RunScript;
  readonly #options: TrialOptions;
  #spent = 0;
  /** Events, faults and calls at the last gain, and what had been spent by then. */
  #gain = { sizes: [Infinity, Infinity, Infinity], spent: 0 };
  /** The events of the last run that has failed. */
  #events = 0;
  readonly #eventCounts = new WeakMap<Script, number>();
  #tiedSteps: TiedSteps | undefined;
  runs = 0;

  constructor(violation: Violation, run: RunScript, options: TrialOptions) {
    this.#violation = violation;
    this.#run = run;
    this.#options = options;
  }

  get isLong(): boolean {
    return this.#events > LONG_RUN_EVENTS;
  }

  get #patience(): number {
    if (this.#options.isAboutSpeed && this.#events > 2 * LONG_RUN_EVENTS) return PATIENCE.endless;
    return this.isLong ? PATIENCE.long : PATIENCE.short;
  }

  /** Why no more candidates are run. */
  get stop(): 'aborted' | 'budget' | 'no-gain' | undefined {
    const { maxCost = Infinity } = this.#options;
    if (this.#spent >= maxCost) return 'aborted';
    if (this.#spent >= BUDGET) return 'budget';
    return this.#spent - this.#gain.spent > this.#patience ? 'no-gain' : undefined;
  }

  #noteGain(events: number, script: Script): void {
    const { faults, mishaps, operations } = splitIntoPieces(script);
    const sizes = [events, faults.length + mishaps.length, operations.length];
    const before = this.#gain.sizes;
    const hasShrunk = (size: number, i: number): boolean => size < GAIN * (before[i] ?? 0);
    if (sizes.some(hasShrunk)) this.#gain = { sizes, spent: this.#spent };
    this.#events = events;
  }

  /** The events of a script that has failed. */
  countEvents(script: Script): number {
    return this.#eventCounts.get(script) ?? this.#events;
  }

  isSameFailure(run: RunOutcome): boolean {
    return isSameFailure(this.#violation, run.violation);
  }

  /** Cuts a script where it has failed in the last run, and makes it the best one so far. */
  accept(script: Script, { at, events }: RunOutcome): Script {
    // The event that a step waits for may have come before the time of that step.
    const steps = script.steps.map((step) =>
      step.at > at ? { ...step, at: this.#tiedSteps?.get(step) ?? step.at } : step,
    );
    const cut = cutScriptAt({ ...script, steps }, at);
    this.#noteGain(events, cut);
    this.#eventCounts.set(cut, events);
    return cut;
  }

  async #spend(script: Script, match?: MatchDatagram): Promise<RunOutcome> {
    const { run, cost, tiedSteps } = await this.#run(script, match);
    this.#tiedSteps = tiedSteps;
    this.runs++;
    this.#spent += cost + RUN_COST;
    this.#options.onSpent?.(this.#spent);
    return run;
  }

  /** The script up to where it breaks the same rule, if it does. */
  async runIfFailing(script: Script, match?: MatchDatagram): Promise<Script | undefined> {
    if (this.stop) return undefined;
    const most = this.runs === 0 ? Infinity : 2 * this.#events + MAX_ADDED_EVENTS;
    const run = await this.#spend(limitEvents(script, most), match);
    return this.isSameFailure(run) ? this.accept(script, run) : undefined;
  }

  /** A run that a report speaks of. It needs no patience, and is left out only after a hang. */
  async runOn(script: Script): Promise<RunOutcome | undefined> {
    if (this.stop === 'aborted') return undefined;
    const before = this.#spent;
    const run = await this.#spend(script);
    this.#gain.spent += this.#spent - before;
    return run;
  }
}
