import type { EventOf, Millis, TraceEvent } from '#harness';
import { isFields } from '../../../../kit/values.ts';
import { parseAnsweredRegistration } from '../../story/wire.ts';

/** A server that proposes a request again sooner than this is wasting sessions, not retrying. */
const MIN_RETRY_DELAY: Millis = 50;

type Pending = { readonly received: EventOf<'deliver'>; triedAt?: Millis };

/**
 * Bounds how often a server may have proposed a registration again before it replied. Each retry
 * can open another session. Commands can have any format, so any proposal could be a retry.
 */
export class RegistrationRetries {
  /** Both maps are keyed by delivery ID. */
  readonly #pending = new Map<number, Pending>();
  readonly #counts = new Map<number, number>();

  count(delivery: number): number {
    return this.#counts.get(delivery) ?? 0;
  }

  add(received: EventOf<'deliver'>): void {
    this.#pending.set(received.delivery, { received });
  }

  observe(event: TraceEvent): void {
    if (this.#pending.size === 0) return;
    const { type } = event;
    if (type === 'send') this.#pending.delete(parseAnsweredRegistration(event.message) ?? -1);
    else if (type === 'probe' && event.name === 'proposed') this.#observeProposal(event);
    else if (type === 'crash')
      for (const [delivery, { received }] of this.#pending)
        if (received.node === event.node) this.#pending.delete(delivery);
  }

  #observeProposal({ node, at, data }: EventOf<'probe'>): void {
    if (!isFields(data) || !data['where']) return;
    for (const [delivery, one] of this.#pending) {
      if (one.received.node !== node) continue;
      one.triedAt ??= at;
      if (at - one.triedAt < MIN_RETRY_DELAY) continue;
      one.triedAt = at;
      this.#counts.set(delivery, this.count(delivery) + 1);
    }
  }
}
