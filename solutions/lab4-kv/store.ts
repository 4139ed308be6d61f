/** The key/value store: get, put, append and cas (compare-and-swap) on an immutable object. */
import type { Answer, Key, Operation, Store, Value } from '../../labs/lab4-kv/types.ts';

/** The store's contents. Keys without a value are omitted. */
export type Data = { readonly [key: Key]: string };

/** Ignores inherited properties, so that `constructor` is an ordinary key. */
export const valueOf = (data: Data, key: Key): Value =>
  Object.hasOwn(data, key) ? (data[key] ?? null) : null;

/** Returns the key's new value, given the operation and the previous value `before`. */
export function valueAfter(before: Value, operation: Operation): Value {
  switch (operation.op) {
    case 'get':
      return before;
    case 'put':
      return operation.value;
    case 'append':
      return (before ?? '') + operation.value;
    case 'cas':
      return before === operation.expected ? operation.value : before;
  }
}

function write(data: Data, key: Key, value: Value): Data {
  if (value !== null) return { ...data, [key]: value };
  const { [key]: _, ...rest } = data;
  return rest;
}

export function execute(data: Data, operation: Operation): { state: Data; answer: Answer } {
  const before = valueOf(data, operation.key);
  const after = valueAfter(before, operation);
  return { state: after === before ? data : write(data, operation.key, after), answer: before };
}

export const store: Store = {
  empty: {},
  execute: (state, operation) => execute(state as Data, operation),
};
