import type { EventOf, NodeId, Plain, TraceEvent } from '#harness';
import type { Index, Proposed } from '#lab3';
import { isFields } from '../../../../kit/values.ts';
import { isRegistration, parseAnsweredRegistration, parseAssignedId } from '../../story/wire.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { RegistrationRetries } from './registration-retries.ts';

type Registration = {
  readonly server: NodeId;
  readonly delivery: number;
  /** The highest log index that can hold this registration. Infinity while it is pending. */
  maxIndex: Index;
  clientId?: string | undefined;
};

/** Counts registrations from RegisterClient messages, which works for any log command format. */
export class RegistrationTracker {
  readonly #facts: RunFacts;
  /** Keyed by delivery ID, because each copy of a duplicated request can open a session. */
  readonly #registrations = new Map<number, Registration>();
  /** Those that a server could still propose: they are pending, or it replied `unknown`. */
  readonly #open = new Set<Registration>();
  readonly #retries = new RegistrationRetries();
  #lastProposed: Index = 0;

  constructor(facts: RunFacts) {
    this.#facts = facts;
  }

  observe(event: TraceEvent): void {
    const { type } = event;
    this.#retries.observe(event);
    if (type === 'send') this.#observeReply(event);
    else if (type === 'deliver' && isRegistration(event.message)) {
      const registration = { server: event.node, delivery: event.delivery, maxIndex: Infinity };
      this.#registrations.set(event.delivery, registration);
      this.#open.add(registration);
      this.#retries.add(event);
    } else if (type === 'probe' && event.name === 'proposed') {
      const { where } = event.data as { readonly where?: Proposed | null };
      if (where) this.#observeProposal(event.node, where.index);
    } else if (type === 'crash')
      for (const one of this.#open) {
        if (one.server !== event.node) continue;
        one.maxIndex = Math.min(one.maxIndex, this.#lastProposed);
        this.#open.delete(one);
      }
  }

  #observeProposal(server: NodeId, index: Index): void {
    this.#lastProposed = Math.max(this.#lastProposed, index);
    for (const one of this.#open)
      if (one.server === server) one.maxIndex = Math.max(one.maxIndex, index);
  }

  #observeReply({ message }: EventOf<'send'>): void {
    const delivery = parseAnsweredRegistration(message) ?? -1;
    const registration = this.#registrations.get(delivery);
    if (!registration) return;
    const { reply } = message as { readonly reply: Plain };
    const status = isFields(reply) && reply['status'];
    if (status !== 'unknown') this.#open.delete(registration);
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
    return later.reduce((sum, { delivery }) => sum + this.#retries.count(delivery), sessions.size);
  }
}
