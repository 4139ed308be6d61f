/**
 * Checks the rule `majority-answers`. A shrunk run or a custom story may declare a calm period
 * while faults remain, so this monitor verifies that enough servers are up and connected.
 */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { ANSWER_TIME } from '../../../../labs/lab7-project/types.ts';
import { isDisturbance } from '../../../kit/disturbances.ts';
import type { Monitor, MonitorContext } from '../../../kit/monitor.ts';
import { formatMs, joinNames } from '../../../kit/values.ts';
import { CLAIM, describeCall, proveCall, type ClaimProbe } from './calls.ts';
import { RecentWork } from './recent-work.ts';

/** Reports ignore shorter waits. Most calls return sooner, so we record no work for them. */
const LONG_WAIT: Millis = 1000;

/** Returns how many unavailable servers the program must tolerate, given its claim. */
export function countSpare({ survives, servers }: ClaimProbe): number {
  if (survives.includes('death')) return Math.floor((servers - 1) / 2);
  return survives.includes('failover') ? 1 : 0;
}

export class ProgressRule implements Monitor {
  readonly #context: MonitorContext;
  readonly #open = new Map<number, EventOf<'invoke'>>();
  readonly #claims = new Map<NodeId, ClaimProbe>();
  /** The current calm period. A deadline applies only within the period in which it was set. */
  #calm: { readonly since: Millis } | undefined;
  /**
   * No deadline expires before this time, because a sleep that starts on a slow clock keeps its
   * length even after the clock recovers.
   */
  #longSleepsEnd: Millis = 0;
  #work: RecentWork | undefined;

  constructor(context: MonitorContext) {
    this.#context = context;
  }

  observe(event: TraceEvent): void {
    if (isDisturbance(event, ['cut', 'recovery'])) this.#calm = undefined;
    if (event.type === 'deliver' || event.type === 'return') this.#recordWork(event);
    switch (event.type) {
      case 'probe':
        if (event.name === CLAIM) this.#claims.set(event.node, event.data as ClaimProbe);
        return;
      case 'invoke':
        this.#open.set(event.call, event);
        return this.#setDeadline(event);
      case 'return':
        return void this.#open.delete(event.call);
      case 'crash':
        for (const [call, { node }] of this.#open) if (node === event.node) this.#open.delete(call);
        return;
      case 'calm':
        this.#calm = { since: event.at };
        return this.#open.forEach((asked) => this.#setDeadline(asked));
      case 'fault':
        if (event.rate !== undefined && event.rate < 1)
          this.#longSleepsEnd = event.at + ANSWER_TIME / event.rate;
    }
  }

  #recordWork(event: TraceEvent): void {
    const oldest = this.#calm && this.#open.values().next().value;
    if (oldest && event.at - oldest.at >= LONG_WAIT)
      (this.#work ??= new RecentWork()).observe(event);
    else this.#work = undefined;
  }

  #setDeadline(asked: EventOf<'invoke'>): void {
    const calm = this.#calm;
    if (!calm) return;
    // Time spent waiting for a busy server to accept the call counts toward the deadline.
    const begin = Math.max(calm.since, asked.waitsSince ?? asked.at);
    const deadline = Math.max(begin + ANSWER_TIME, this.#longSleepsEnd);
    this.#context.after(Math.max(0, deadline - this.#context.now()), () => {
      if (this.#calm === calm && this.#open.has(asked.call)) this.#judge(asked, calm.since);
    });
  }

  #judge(asked: EventOf<'invoke'>, since: Millis): void {
    const faults = this.#context.faultsInForce?.() ?? [];
    const gone = faults.flatMap((one) =>
      one.kind === 'crash' || one.kind === 'isolate' ? [one.node] : [],
    );
    const away = [...new Set(gone)].toSorted();
    const claim = this.#claims.get(asked.node);
    if (!claim || gone.length < faults.length || this.#claims.size < claim.servers) return;
    if (away.includes(asked.node) || away.length > countSpare(claim)) return;
    const who =
      away.length === 0 ? `all ${claim.servers} servers` : `all servers except ${joinNames(away)}`;
    const { at, waitsSince = at } = asked;
    const wait = ` The call was made at ${formatMs(waitsSince)} but started at ${formatMs(at)}.`;
    const waited = at - waitsSince < LONG_WAIT ? '' : wait;
    const work = this.#work?.describe(asked.node, this.#context.now()) ?? '';
    const text =
      `${describeCall(asked.method, asked.args)} on ${asked.node} didn't return within 10 s, ` +
      `although ${who} have been up and connected since ${formatMs(since)}.${waited}${work}`;
    this.#context.report('majority-answers', asked.node, text, proveCall({ asked }));
  }
}
