import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import type { Change, Key } from '../../../../labs/lab6-gossip/types.ts';
import { median } from '../../../kit/values.ts';
import { isReadAnswer } from './answer-forms.ts';
import { argumentsOf } from './calls.ts';

/** Notes that start and stop traffic counting. Saved failures store them, so don't reword them. */
export const COUNT_BEGINS = 'from now on, messages and bytes are counted';
export const COUNT_ENDS = 'the count of messages and bytes ends';
/** The meter stops at this trace note, so the final check doesn't add to the costs. */
export const FINAL_CHECK_BEGINS = 'The final check begins.';

/** How long a scenario pauses between two reads, once it has waited this long for a value. */
export const findPollInterval = (waited: Millis): Millis => (waited < 3000 ? 20 : 200);

/** Messages and bytes per write, and delays in ms. Costs that weren't measured are omitted. */
export type GossipCosts = {
  readonly messages?: number;
  readonly bytes?: number;
  readonly median?: Millis;
  readonly longest?: Millis;
};

type Add = {
  readonly change: Change & { readonly value: string };
  readonly confirmed: EventOf<'return'>;
  /** The running replicas on which no read has returned this add yet. Set only for timed adds. */
  readonly waitsFor: Set<NodeId> | undefined;
  /**
   * When a scenario that polls would have finished its reads so far. A saved failure repeats each
   * read at its recorded time, which is later than this if the program has become faster.
   */
  polledUntil: Millis;
};

/**
 * How long an add took to become visible on all replicas. If `isShown` is false, the add was still
 * missing from `read`, so `ms` is only a lower bound.
 */
export type Delay = {
  readonly add: Add;
  readonly read: EventOf<'return'>;
  readonly isShown: boolean;
  readonly ms: Millis;
};

/**
 * Measures the network traffic and propagation delay of adds. Used both to report these costs and
 * to check them against their limits.
 */
export class CostMeter {
  readonly traffic = { writes: 0, messages: 0, bytes: 0 };
  /** The delay of each timed add that has reached all replicas. */
  readonly delays: Delay[] = [];
  longest: Delay | undefined;
  isStopped = false;
  #count: 'not begun' | 'running' | 'ended' = 'not begun';
  readonly #up = new Set<NodeId>();
  readonly #open = new Map<number, EventOf<'invoke'>>();
  readonly #adds = new Map<Key, Add[]>();

  get costs(): GossipCosts {
    const { writes, messages, bytes } = this.traffic;
    const delays = this.delays.map(({ ms }) => ms);
    return {
      ...(this.#count === 'ended' &&
        writes > 0 && { messages: messages / writes, bytes: bytes / writes }),
      ...(this.longest &&
        delays.length > 0 && { median: median(delays), longest: this.longest.ms }),
    };
  }

  observe(event: TraceEvent): void {
    if (this.isStopped) return;
    switch (event.type) {
      case 'note':
        this.isStopped = event.text === FINAL_CHECK_BEGINS;
        if (event.text === COUNT_BEGINS) this.#count = 'running';
        if (event.text === COUNT_ENDS) this.#count = 'ended';
        return;
      case 'send':
        if (this.#count !== 'running') return;
        this.traffic.messages++;
        this.traffic.bytes += event.bytes;
        return;
      case 'start':
        return void this.#up.add(event.node);
      case 'crash':
        return this.#forget(event.node);
      case 'invoke':
        if (this.#count === 'running' && event.method === 'write') this.traffic.writes++;
        return void this.#open.set(event.call, event);
      case 'return':
        return this.#observeAnswer(event);
    }
  }

  /** Stops waiting for a crashed replica, and stops timing its adds, which may never be sent. */
  #forget(node: NodeId): void {
    this.#up.delete(node);
    for (const [key, adds] of this.#adds) {
      for (const { waitsFor } of adds) waitsFor?.delete(node);
      this.#adds.set(
        key,
        adds.filter((add) => add.confirmed.node !== node),
      );
    }
  }

  #observeAnswer(event: EventOf<'return'>): void {
    const { call, node, at, value } = event;
    const invoked = this.#open.get(call);
    this.#open.delete(call);
    if (!invoked || value === 'not-yet') return;
    const [request, , isTimed] = argumentsOf(invoked);
    if (!request) return;
    const adds = this.#adds.get(request.key) ?? [];
    if ('kind' in request) {
      const waitsFor = isTimed ? new Set(this.#up) : undefined;
      // After a remove, a missing value no longer implies that the add is delayed.
      const kept =
        request.kind === 'add'
          ? [...adds, { change: request, confirmed: event, waitsFor, polledUntil: at }]
          : [];
      return void this.#adds.set(request.key, kept);
    }
    if (!isReadAnswer(value, request) || value === 'not-yet' || typeof value.found === 'number')
      return;
    for (const add of adds) {
      const isShown = value.found.includes(add.change.value);
      if (isShown) add.polledUntil += at - (invoked.waitsSince ?? invoked.at);
      else add.polledUntil = at + findPollInterval(at - add.confirmed.at);

      const isLast = isShown && add.waitsFor?.delete(node) === true && add.waitsFor.size === 0;
      if (isShown && !isLast) continue;
      const ms = Math.round((Math.min(at, add.polledUntil) - add.confirmed.at) * 1000) / 1000;
      const delay = { add, read: event, isShown, ms };
      if (isLast) this.delays.push(delay);
      if (delay.ms > (this.longest?.ms ?? -1)) this.longest = delay;
    }
  }
}
