/** Records the calls that a scenario makes to the nodes, and formats them for reports. */
import { shorten, type EventOf, type Plain, type TraceEvent } from '#harness';
import type { Evidence } from '../monitor.ts';
import { cite } from '../values.ts';

export type RecordedCall = {
  readonly asked: EventOf<'invoke'>;
  /** `begin` and `end` are sequence numbers, because events may have the same timestamp. */
  readonly begin: number;
  /** Infinity until the call returns. */
  end: number;
  answered?: EventOf<'return'>;
};

/** Pairs each `invoke` event with its `return`, and groups the calls by a key. */
export class CallHistory {
  readonly #findKey: (asked: EventOf<'invoke'>) => unknown;
  readonly #byKey = new Map<unknown, RecordedCall[]>();
  readonly #open = new Map<number, RecordedCall>();
  #events = 0;

  constructor(findKey: (asked: EventOf<'invoke'>) => unknown) {
    this.#findKey = findKey;
  }

  /** Returns the call that this event completes, if any. */
  observe(event: TraceEvent): RecordedCall | undefined {
    if (event.type === 'invoke') {
      const call = { asked: event, begin: this.#events++, end: Infinity };
      this.#open.set(event.call, call);
      this.#byKey.set(this.#findKey(event), [...this.listRelated(event), call]);
    }
    const call = event.type === 'return' && this.#open.get(event.call);
    if (!call) return undefined;
    this.#open.delete(event.call);
    call.answered = event;
    call.end = this.#events++;
    return call;
  }

  /** Lists the calls that have the same key as this one, oldest first. */
  listRelated(asked: EventOf<'invoke'>): readonly RecordedCall[] {
    return this.#byKey.get(this.#findKey(asked)) ?? [];
  }

  /** The calls of each key. */
  get groups(): Iterable<readonly RecordedCall[]> {
    return this.#byKey.values();
  }
}

const MAX_QUOTED = 30;

/** Quotes a value. Long strings keep both ends, since keys may differ only at the end. */
export function quote(value: Plain): string {
  if (typeof value !== 'string') return shorten(value);
  const isLong = value.length > MAX_QUOTED;
  return JSON.stringify(isLong ? `${value.slice(0, 12)}…${value.slice(-8)}` : value);
}

export const describeCall = (method: string, args: readonly Plain[]): string =>
  `${method}(${args.map(quote).join(', ')})`;

/** Returns the rows of a proof that show a call, and its result if it has one. */
export function citeCall(
  { asked, answered }: Pick<RecordedCall, 'asked' | 'answered'>,
  describeResult: (answered: EventOf<'return'>) => string,
): Evidence[] {
  const call = describeCall(asked.method, asked.args);
  return [
    cite(asked, `a client calls ${call}`),
    ...(answered ? [cite(answered, `${call} → ${describeResult(answered)}`)] : []),
  ];
}
