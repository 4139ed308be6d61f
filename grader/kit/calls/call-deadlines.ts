/** Gives each pending call a deadline during a *calm period*, in which no new faults occur. */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import type { MonitorContext } from '../monitor.ts';

type Clock = Pick<MonitorContext, 'now' | 'after'>;

/** Called when a call misses its deadline. `since` is when the calm period began. */
export type JudgeOverdue = (asked: EventOf<'invoke'>, since: Millis) => void;

export class CallDeadlines {
  /** The pending calls by number, oldest first. A crash ends the calls to that node. */
  readonly open = new Map<number, EventOf<'invoke'>>();
  readonly #context: Clock;
  readonly #limit: Millis;
  readonly #judge: JudgeOverdue;
  /** The current calm period. A deadline applies only within the period in which it was set. */
  #calm: { readonly since: Millis } | undefined;
  /**
   * No deadline expires before this time, because a sleep that starts on a slow clock keeps its
   * length even after the clock recovers.
   */
  #longSleepsEnd: Millis = 0;

  constructor(context: Clock, limit: Millis, judge: JudgeOverdue) {
    this.#context = context;
    this.#limit = limit;
    this.#judge = judge;
  }

  get isCalm(): boolean {
    return this.#calm !== undefined;
  }

  /** Restarts the deadline of every pending call. */
  beginCalm(at: Millis): void {
    this.#calm = { since: at };
    for (const asked of this.open.values()) this.setDeadline(asked);
  }

  endCalm(): void {
    this.#calm = undefined;
  }

  observe(event: TraceEvent): void {
    switch (event.type) {
      case 'invoke':
        this.open.set(event.call, event);
        return this.setDeadline(event);
      case 'return':
        return void this.open.delete(event.call);
      case 'crash':
        for (const [call, { node }] of this.open) if (node === event.node) this.open.delete(call);
        return;
      case 'calm':
        return this.beginCalm(event.at);
      case 'fault':
        if (event.rate !== undefined && event.rate < 1)
          this.#longSleepsEnd = event.at + this.#limit / event.rate;
    }
  }

  /** By default, the time that a call waited for a busy node counts toward its deadline. */
  setDeadline(asked: EventOf<'invoke'>, begin: Millis = asked.waitsSince ?? asked.at): void {
    const calm = this.#calm;
    if (!calm) return;
    const deadline = Math.max(Math.max(calm.since, begin) + this.#limit, this.#longSleepsEnd);
    this.#context.after(Math.max(0, deadline - this.#context.now()), () => {
      if (this.#calm === calm && this.open.has(asked.call)) this.#judge(asked, calm.since);
    });
  }
}

/**
 * Lists the nodes that are crashed or isolated, or returns undefined if another kind of fault is
 * active. A shrunk run or a scenario may declare a calm period while faults remain.
 */
export function listAwayNodes({
  faultsInForce,
}: Pick<MonitorContext, 'faultsInForce'>): NodeId[] | undefined {
  const faults = faultsInForce?.() ?? [];
  const away = faults.flatMap((fault) =>
    fault.kind === 'crash' || fault.kind === 'isolate' ? [fault.node] : [],
  );
  return away.length < faults.length ? undefined : [...new Set(away)].toSorted();
}
