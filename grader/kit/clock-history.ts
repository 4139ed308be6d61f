import type { Millis } from '#harness';

const product = (rates: readonly number[]): number => rates.reduce((a, b) => a * b, 1);

/** Tracks the rate of a node's clock over time, so that rules can allow for clock skew. */
export class ClockHistory {
  /** The rate multipliers of the active faults. */
  #rates: readonly number[] = [];
  readonly #pastRates: { readonly rate: number; readonly until: Millis }[] = [];

  /** Records that a fault that multiplies the clock rate by `rate` has begun or ended. */
  recordRate(rate: number, phase: 'begin' | 'end', at: Millis): void {
    this.#pastRates.push({ rate: product(this.#rates), until: at });
    const i = this.#rates.indexOf(rate);
    this.#rates = phase === 'begin' ? [...this.#rates, rate] : this.#rates.toSpliced(i, 1);
  }

  /** The lowest clock rate since the given time, or 1 if the clock was never slow. */
  slowestSince(since: Millis): number {
    return Math.min(1, ...this.#ratesSince(since));
  }

  /** The highest clock rate since the given time, or 1 if the clock was never fast. */
  fastestSince(since: Millis): number {
    return Math.max(1, ...this.#ratesSince(since));
  }

  /** The latest end of a sleep of `length` that began during a past period with a slow clock. */
  slowSleepEnd(length: Millis): Millis {
    const slow = this.#pastRates.filter(({ rate }) => rate < 1);
    return Math.max(0, ...slow.map(({ rate, until }) => until + length / rate));
  }

  /** @internal The latest end of `length` ms on this clock that start at `since`. */
  findLatestEnd(since: Millis, length: Millis): Millis {
    const currentRate = Math.min(1, product(this.#rates));
    return Math.max(since + length / currentRate, this.slowSleepEnd(length));
  }

  #ratesSince(since: Millis): readonly number[] {
    // Include rates that ended exactly at `since`: a sleep may have begun in the same instant.
    const past = this.#pastRates.filter(({ until }) => until >= since).map(({ rate }) => rate);
    return [...past, product(this.#rates)];
  }
}
