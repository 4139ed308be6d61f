/** How fast a node's clock has run. */
import type { Millis } from '#harness';

const product = (rates: readonly number[]): number => rates.reduce((all, one) => all * one, 1);

export class ClockHistory {
  /** Factors that are in force, and how fast it ran until when. */
  #rates: readonly number[] = [];
  readonly #pastRates: { readonly rate: number; readonly until: Millis }[] = [];

  /** It runs faster or slower from now on, or no longer so. */
  recordRate(rate: number, phase: 'begin' | 'end', at: Millis): void {
    this.#pastRates.push({ rate: product(this.#rates), until: at });
    const i = this.#rates.indexOf(rate);
    this.#rates = phase === 'begin' ? [...this.#rates, rate] : this.#rates.toSpliced(i, 1);
  }

  /** The slowest that it has run since then; 1 if it was never slow. */
  slowestSince(since: Millis): number {
    return Math.min(1, ...this.#ratesSince(since));
  }

  /** The fastest; 1 if it was never fast. */
  fastestSince(since: Millis): number {
    return Math.max(1, ...this.#ratesSince(since));
  }

  #ratesSince(since: Millis): readonly number[] {
    // A sleep may have begun in the very moment in which a rate ended, just before it did.
    const then = this.#pastRates.filter(({ until }) => until >= since).map(({ rate }) => rate);
    return [...then, product(this.#rates)];
  }
}
