import { checkStore, type StoreOperation, type Verdict } from '#harness';
import type { Value } from '../../../../../labs/lab4-kv/types.ts';
import { valueAfter } from '../../story/wire.ts';
import type { StoreCall } from '../facts/store-calls.ts';

/** A linearization of the calls on one key, and the key's value at its end. */
class CallOrder {
  readonly #found = new Map<StoreCall, Value>();
  #value: Value = null;

  constructor(calls: readonly StoreCall[]) {
    for (const call of calls) this.#append(call);
  }

  #append(call: StoreCall): void {
    this.#found.set(call, this.#value);
    this.#value = valueAfter(this.#value, call.operation);
  }

  /**
   * Whether this linearization accounts for the result of a call that has just returned. It may
   * already include the call, if another call saw the write. Otherwise we try adding the call at
   * the end, which respects real-time order because no other call has started since the return.
   */
  explains(call: StoreCall): boolean {
    if (!this.#found.has(call) && call.answer === this.#value) this.#append(call);
    return this.#found.get(call) === call.answer;
  }
}

/** Checks one key's history for linearizability, incrementally. */
export class KeyHistory {
  readonly calls: StoreCall[] = [];
  #order: CallOrder | undefined = new CallOrder([]);

  /** Whether the latest check found a linearization. */
  get isExplained(): boolean {
    return this.#order !== undefined;
  }

  /**
   * Checks a call's result. Most calls simply extend the current linearization, and the full
   * checker runs only for those that don't. If the checker gives up, the next call tries again.
   */
  findViolation(call: StoreCall): Extract<Verdict, { status: 'no' }> | undefined {
    if (this.#order?.explains(call)) return undefined;
    const verdict = checkStore(this.calls.map(toOperation));
    const explained = verdict.status === 'yes' ? verdict.order : undefined;
    this.#order = explained && new CallOrder(explained.map((i) => this.calls[i] as StoreCall));
    return verdict.status === 'no' ? verdict : undefined;
  }
}

const toOperation = ({
  client,
  operation,
  answer,
  order,
  endOrder,
}: StoreCall): StoreOperation => ({
  client,
  operation,
  answer,
  call: order,
  return: endOrder,
});
