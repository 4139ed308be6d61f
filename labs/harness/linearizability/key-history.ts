import type { TimedOperation } from './event-list.ts';
import type { StoreOperation, StoreValue } from './history.ts';

/** A value of `before` meaning that the operation may have observed any value. */
export const ANY_VALUE = -1;
/** The ID of `null`, which is every key's initial value. */
export const NULL_VALUE = 0;

/**
 * The normalized effect of an operation on its key, given its command and its reply.
 *
 * - `read`: observed `before` and wrote nothing.
 * - `write`: observed `before` and wrote `after`.
 * - `append`: appended `after` to an unknown value.
 * - `cas-unknown`: a compare-and-swap (cas) that wrote `after` only if the key held `before`.
 * - `cas-failed`: a cas that wrote nothing, because the key didn't hold `before`.
 */
export type Effect = 'read' | 'write' | 'append' | 'cas-unknown' | 'cas-failed';

/** An operation on one key. `before` and `after` are values, as IDs in a `ValueTable`. */
export type KeyOperation = TimedOperation & {
  /** The operation's index in the original history. */
  readonly index: number;
  readonly effect: Effect;
  readonly before: number;
  readonly after: number;
};

/** The operations on one key, sorted by call time. */
export type KeyHistory = {
  readonly operations: readonly KeyOperation[];
  readonly values: ValueTable;
};

/** Interns the values of one key as integer IDs. */
export class ValueTable {
  readonly #ids = new Map<StoreValue, number>([[null, NULL_VALUE]]);
  readonly #values: StoreValue[] = [null];
  readonly #appended = new Map<number, number>(); // The memoized results of `append`.

  get size(): number {
    return this.#values.length;
  }

  idOf(value: StoreValue): number {
    let id = this.#ids.get(value);
    if (id === undefined) {
      id = this.#values.length;
      this.#ids.set(value, id);
      this.#values.push(value);
    }
    return id;
  }

  valueOf(id: number): StoreValue {
    return this.#values[id] as StoreValue;
  }

  /** Returns the ID of the concatenation of two values. Memoized, since the search repeats it. */
  append(before: number, suffix: number): number {
    // Packs both IDs into one map key, assuming fewer than 2 ** 26 values.
    const pair = before * 2 ** 26 + suffix;
    let id = this.#appended.get(pair);
    if (id === undefined) {
      id = this.idOf((this.valueOf(before) ?? '') + (this.valueOf(suffix) as string));
      this.#appended.set(pair, id);
    }
    return id;
  }
}

/** Converts a client operation to a `KeyOperation`, interning only the values that matter. */
export function readOperation(
  source: StoreOperation,
  index: number,
  values: ValueTable,
): KeyOperation {
  // `answer` is the key's value before the operation, or undefined if the client never learned it.
  const { operation, answer, succeeded, call, return: returnTime } = source;
  let effect: Effect = 'read'; // Also covers a cas whose `answer` isn't the expected value.
  let before = answer === undefined ? ANY_VALUE : values.idOf(answer);
  let after = before;
  if (operation.op === 'put') {
    effect = 'write';
    after = values.idOf(operation.value);
  } else if (operation.op === 'append') {
    effect = answer === undefined ? 'append' : 'write';
    after = values.idOf((answer ?? '') + operation.value);
  } else if (operation.op === 'cas' && (answer === undefined || answer === operation.expected)) {
    before = values.idOf(operation.expected);
    const hasFailed = answer === undefined && succeeded === false;
    if (hasFailed) effect = 'cas-failed';
    else effect = answer === undefined && !succeeded ? 'cas-unknown' : 'write';
    after = hasFailed ? before : values.idOf(operation.value);
  }
  if (effect === 'write' && before === after) effect = 'read'; // It changed nothing.
  return { call, return: returnTime, index, effect, before, after };
}
