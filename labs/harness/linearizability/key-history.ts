import type { TimedOperation } from './event-list.ts';
import type { StoreOperation, StoreValue } from './history.ts';

/** A value of `found` meaning that the operation may have observed any value. */
export const ANYTHING = -1;
/** The ID of `null`, which is every key's initial value. */
export const NOTHING = 0;

/**
 * The normalized effect of an operation on its key, given its command and its reply.
 *
 * - `read`: observed `found` and wrote nothing.
 * - `write`: observed `found` and wrote `left`.
 * - `append`: appended `left` to an unknown value.
 * - `maybe`: a cas with an unknown outcome. It wrote `left` if the key held `found`.
 * - `refusal`: a failed cas. The key didn't hold `found`, and nothing was written.
 */
export type Effect = 'read' | 'write' | 'append' | 'maybe' | 'refusal';

/** An operation on one key. `found` (before) and `left` (after) are IDs in a `ValueTable`. */
export type KeyOperation = TimedOperation & {
  /** The operation's index in the original history. */
  readonly index: number;
  readonly effect: Effect;
  readonly found: number;
  readonly left: number;
};

/** The operations on one key, sorted by call time. */
export type KeyHistory = {
  readonly operations: readonly KeyOperation[];
  readonly values: ValueTable;
};

/** Interns the values of one key as integer IDs. */
export class ValueTable {
  readonly #numbers = new Map<StoreValue, number>([[null, NOTHING]]);
  readonly #values: StoreValue[] = [null];
  readonly #appended = new Map<number, number>();

  get size(): number {
    return this.#values.length;
  }

  numberOf(value: StoreValue): number {
    let number = this.#numbers.get(value);
    if (number === undefined) {
      number = this.#values.length;
      this.#numbers.set(value, number);
      this.#values.push(value);
    }
    return number;
  }

  valueOf(number: number): StoreValue {
    return this.#values[number] as StoreValue;
  }

  /** Returns the ID of the concatenation of two values. Memoized, since the search repeats it. */
  append(found: number, token: number): number {
    const pair = found * 2 ** 26 + token;
    let number = this.#appended.get(pair);
    if (number === undefined) {
      number = this.numberOf((this.valueOf(found) ?? '') + (this.valueOf(token) as string));
      this.#appended.set(pair, number);
    }
    return number;
  }
}

/** Converts a client operation to a `KeyOperation`, interning only the values that matter. */
export function readOperation(
  source: StoreOperation,
  index: number,
  values: ValueTable,
): KeyOperation {
  const { operation, answer, succeeded, call, return: end } = source;
  let effect: Effect = 'read';
  let found = answer === undefined ? ANYTHING : values.numberOf(answer);
  let left = found;
  if (operation.op === 'put') {
    effect = 'write';
    left = values.numberOf(operation.value);
  } else if (operation.op === 'append') {
    effect = answer === undefined ? 'append' : 'write';
    left = values.numberOf((answer ?? '') + operation.value);
  } else if (operation.op === 'cas' && (answer === undefined || answer === operation.expected)) {
    found = values.numberOf(operation.expected);
    const isRefused = answer === undefined && succeeded === false;
    effect = isRefused ? 'refusal' : answer === undefined && !succeeded ? 'maybe' : 'write';
    left = isRefused ? found : values.numberOf(operation.value);
  }
  if (effect === 'write' && found === left) effect = 'read';
  return { call, return: end, index, effect, found, left };
}
