/** Tracks the leader, and how long the cluster has been calm with a majority up. */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { isFromLeader, messageTerm } from '#kit/lab3';
import { QuietPeriodTracker } from '../../../../kit/quiet-period.ts';
import type { RunFacts } from './run-facts.ts';

/** A server that has been acting as leader on a calm network, starting at time `since`. */
export type Leader = {
  readonly node: NodeId;
  readonly term: number;
  readonly since: Millis;
  readonly event: EventOf<'send'>;
};

export class ClusterQuiet extends QuietPeriodTracker {
  #leader: Leader | undefined;
  #highestTerm = 0;
  readonly #facts: RunFacts;

  constructor(facts: RunFacts) {
    super((minority) => {
      const connected = facts.servers.filter((id) => !minority.has(id));
      const up = connected.filter((id) => facts.world.nodes.get(id)?.isAwake).length;
      return up * 2 > facts.servers.length;
    });
    this.#facts = facts;
  }

  /**
   * When the calm period began. Undefined while a server is isolated, because this lab's time
   * limits assume that every server is reachable.
   */
  override get since(): Millis | undefined {
    return this.#facts.servers.some((id) => this.minority.has(id)) ? undefined : super.since;
  }

  /** Like `since`, but also defined while a minority of the servers is isolated. */
  get majoritySince(): Millis | undefined {
    return super.since;
  }

  override observe(event: TraceEvent): void {
    super.observe(event);
    if (event.type === 'send') this.#observeTerm(event);
  }

  /** Forgets the leader after a fault, since it may have stepped down even without a new term. */
  protected override disturb(at: Millis): void {
    super.disturb(at);
    this.#leader = undefined;
  }

  #observeTerm(event: EventOf<'send'>): void {
    const { node, at, message } = event;
    const term = messageTerm(message) ?? 0;
    if (term < this.#highestTerm) return;
    const leads = isFromLeader(message);
    if (term > this.#highestTerm) this.#leader = undefined;
    this.#highestTerm = term;
    if (leads && this.#leader?.node !== node) this.#leader = { node, term, since: at, event };
  }

  /** The leader of the latest term, judging by the messages sent. */
  get leader(): Leader | undefined {
    return this.#leader;
  }
}
