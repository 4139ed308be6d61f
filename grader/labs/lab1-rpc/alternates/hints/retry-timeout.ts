/** Step E3. Learns how long a client should wait for a reply before its first retry. */
import type { Millis } from '#harness';

const RECENT_TRIPS = 5;
const MARGIN = 1.2;
const MIN_TIMEOUT: Millis = 50;
/** With jitter, a pause can be twice the timeout, and it must stay under two seconds. */
const MAX_TIMEOUT: Millis = 950;

export class RetryTimeout {
  value: Millis = 250;
  private roundTrips: Millis[] = [];

  /** Records that a call sent this many requests, and was answered after `elapsed` ms. */
  update(requests: number, elapsed: Millis): void {
    if (requests === 1) {
      this.roundTrips = [...this.roundTrips, elapsed].slice(-RECENT_TRIPS);
      this.value = MARGIN * Math.max(...this.roundTrips);
    } else {
      // We can't tell which request was answered, so there is no round trip to measure.
      this.value *= 2;
    }
    this.value = Math.min(Math.max(this.value, MIN_TIMEOUT), MAX_TIMEOUT);
  }
}
