import { FIRST_MONITOR, NO_CHECKER } from '../../run/checkers.ts';

/** What the watchdog sees each time that it looks at a host. */
export type HostSample = {
  readonly cpuMs: number;
  readonly memory: number;
  /** These three change with each task, each node's event, and each event passed to the rules. */
  readonly task: number;
  readonly beat: number;
  readonly checkedEvents: number;
  readonly checker: number;
};

/**
 * A program that makes the rules check this many events without returning is in a loop, and the
 * time that they take is its own doing.
 */
const MAX_CHECKS_PER_EVENT = 1000;

/** The CPU time of each checker. */
class Tally {
  readonly #times = new Map<number, number>();
  ms = 0;

  add(checker: number, ms: number): void {
    this.#times.set(checker, (this.#times.get(checker) ?? 0) + ms);
    this.ms += ms;
  }

  get slowest(): number | undefined {
    return [...this.#times].toSorted(([, a], [, b]) => b - a)[0]?.[0];
  }
}

/** Estimates from samples how much of a host's time and memory its checkers use. */
export class CheckerClock {
  /**
   * Whether to add up the rules' time, which then doesn't count as the program's. The built-in
   * rules are fast, and the limits of the built-in labs allow for them.
   */
  timesRules = false;
  inTask = new Tally();
  inEvent = new Tally();
  #latest: HostSample;
  #eventStart: HostSample;
  #checkStart: HostSample;

  constructor(first: HostSample) {
    this.#latest = this.#eventStart = this.#checkStart = first;
  }

  add(sample: HostSample): void {
    const previous = this.#latest;
    this.#latest = sample;
    const hasChanged = (field: keyof HostSample): boolean => sample[field] !== previous[field];

    if (hasChanged('task')) this.inTask = new Tally();
    const isNewEvent = hasChanged('task') || hasChanged('beat');
    if (isNewEvent) {
      this.inEvent = new Tally();
      this.#eventStart = sample;
    }
    if (isNewEvent || hasChanged('checkedEvents') || hasChanged('checker'))
      this.#checkStart = sample;

    const checks = sample.checkedEvents - this.#eventStart.checkedEvents;
    if (!this.timesRules || sample.checker < FIRST_MONITOR || checks > MAX_CHECKS_PER_EVENT) return;
    this.inTask.add(sample.checker, sample.cpuMs - previous.cpuMs);
    if (!isNewEvent) this.inEvent.add(sample.checker, sample.cpuMs - previous.cpuMs);
  }

  /** Returns the running checker, if this one call of it has used over half of a limit. */
  findStuckChecker(resource: 'cpuMs' | 'memory', limit: number): number | undefined {
    const { checker, [resource]: used } = this.#latest;
    const isStuck = checker !== NO_CHECKER && used - this.#checkStart[resource] > limit / 2;
    return isStuck ? checker : undefined;
  }
}
