import type { EventOf, NodeId, Plain, TraceEvent } from '#harness';
import type { Index, Proposed } from '#lab3';
import { isFields } from '../../../../kit/values.ts';
import { isRegistration, parseAnsweredRegistration, parseAssignedId } from '../../story/wire.ts';
import type { RunFacts } from '../facts/run-facts.ts';

type Registration = {
  readonly server: NodeId;
  /** The highest log index that can hold this registration. Infinity while it is pending. */
  maxIndex: Index;
  clientId?: string | undefined;
};

/** Counts registrations from RegisterClient messages, which works for any log command format. */
export class RegistrationTracker {
  readonly #facts: RunFacts;
  /** Keyed by delivery ID, because each copy of a duplicated request can open a session. */
  readonly #registrations = new Map<number, Registration>();
  #lastProposed: Index = 0;

  constructor(facts: RunFacts) {
    this.#facts = facts;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'send') this.#observeReply(event);
    else if (event.type === 'deliver' && isRegistration(event.message))
      this.#registrations.set(event.delivery, { server: event.node, maxIndex: Infinity });
    else if (event.type === 'probe' && event.name === 'proposed') {
      const { where } = event.data as { readonly where?: Proposed | null };
      if (where && where.index > this.#lastProposed) this.#lastProposed = where.index;
    } else if (event.type === 'crash')
      for (const one of this.#registrations.values())
        if (one.server === event.node && one.maxIndex === Infinity)
          one.maxIndex = this.#lastProposed;
  }

  #observeReply({ message }: EventOf<'send'>): void {
    const delivery = parseAnsweredRegistration(message) ?? -1;
    const registration = this.#registrations.get(delivery);
    if (!registration) return;
    const { reply } = message as { readonly reply: Plain };
    const status = isFields(reply) && reply['status'];
    if (status === 'not-leader') return void this.#registrations.delete(delivery);
    registration.clientId = parseAssignedId(message);
    // After an `unknown` reply, any entry proposed so far may still be committed.
    registration.maxIndex = status === 'ok' ? this.#facts.lastApplied : this.#lastProposed;
  }

  /** Counts the sessions that may have been opened at `index` or later, apart from `excluded`. */
  countFrom(index: Index, excluded: readonly string[]): number {
    const later = [...this.#registrations.values()].filter(({ maxIndex }) => maxIndex >= index);
    // A forwarded registration gets two replies with the same client ID.
    const sessions = new Set(later.map((one) => one.clientId ?? one));
    for (const clientId of excluded) sessions.delete(clientId);
    return sessions.size;
  }
}
