import type { EventOf, NodeId, TraceEvent } from '#harness';
import { isFields } from '../../../../kit/values.ts';
import { parseAnsweredRegistration } from '../../story/wire.ts';

/**
 * Bounds how often a server may have proposed a registration again before it replied. Each retry
 * can open another session. Commands can have any format, so any proposal could be a retry.
 */
export class RegistrationRetries {
  /** The server of each unanswered registration. Both maps are keyed by delivery ID. */
  readonly #pending = new Map<number, NodeId>();
  readonly #proposals = new Map<number, number>();

  count(delivery: number): number {
    return (this.#proposals.get(delivery) ?? 1) - 1;
  }

  add({ delivery, node }: EventOf<'deliver'>): void {
    this.#pending.set(delivery, node);
  }

  observe(event: TraceEvent): void {
    if (this.#pending.size === 0) return;
    const { type } = event;
    if (type === 'send') this.#pending.delete(parseAnsweredRegistration(event.message) ?? -1);
    else if (type === 'probe' && event.name === 'proposed') this.#observeProposal(event);
    else if (type === 'crash')
      for (const [delivery, server] of this.#pending)
        if (server === event.node) this.#pending.delete(delivery);
  }

  #observeProposal({ node, data }: EventOf<'probe'>): void {
    if (!isFields(data) || !data['where']) return;
    for (const [delivery, server] of this.#pending)
      if (server === node) this.#proposals.set(delivery, (this.#proposals.get(delivery) ?? 0) + 1);
  }
}
