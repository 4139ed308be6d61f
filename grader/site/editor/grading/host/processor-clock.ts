/**
 * Estimates a worker's CPU time, which browsers don't expose. Runnable threads get roughly equal
 * CPU shares, so this thread busy-waits and adds up the small steps between its clock readings. A
 * large jump means that the thread was descheduled or the tab was frozen, so it isn't counted.
 */

/** A longer gap between clock readings means that this thread was descheduled. */
const MAX_STEP_MS = 1;
const COARSEST_CLOCK_MS = 100;

export class ProcessorClock {
  readonly #now: () => number;
  /** The clock's observed resolution. Some browsers reduce it to prevent fingerprinting. */
  #smallestStep = COARSEST_CLOCK_MS;

  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** Busy-waits for `ms` of wall-clock time, and returns the CPU time that this thread received. */
  measure(ms: number): number {
    const steps: number[] = [];
    const start = this.#now();
    for (let last = start; last - start < ms;) {
      const now = this.#now();
      if (now > last) steps.push(now - last);
      last = now;
    }
    this.#smallestStep = steps.reduce((a, b) => Math.min(a, b), this.#smallestStep);
    const most = Math.max(MAX_STEP_MS, 1.5 * this.#smallestStep);
    return steps.reduce((sum, step) => (step <= most ? sum + step : sum), 0);
  }
}
