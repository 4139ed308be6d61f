import type { EventOf, Millis, TraceEvent } from '#harness';
import { isFields } from '../../../../kit/values.ts';
import { isRegistration, parseAnsweredRegistration } from '../../story/wire.ts';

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

  observe(event: TraceEvent): void {
    if (event.type === 'deliver' && isRegistration(event.message))
      this.#pending.set(event.delivery, { received: event });
    else if (this.#pending.size === 0) return;
    else if (event.type === 'send')
      this.#pending.delete(parseAnsweredRegistration(event.message) ?? -1);
    else if (event.type === 'probe' && event.name === 'proposed') this.#observeProposal(event);
  }

  #observeProposal({ node, life, at, data }: EventOf<'probe'>): void {
    if (!isFields(data) || !data['where']) return;
    for (const [delivery, one] of this.#pending) {
      if (one.received.node !== node || one.received.life !== life) continue;
      one.triedAt ??= at;
      if (at - one.triedAt < MIN_RETRY_DELAY) continue;
      one.triedAt = at;
      this.#counts.set(delivery, this.count(delivery) + 1);
    }
  }
}
