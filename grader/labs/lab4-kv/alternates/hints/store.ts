/** Step A1. The four operations on plain data, without replication. */
import type { Answer, Operation, Store, Value } from '../../../../../labs/lab4-kv/types.ts';

/** Maps keys to values. Note that even `{}` inherits a `constructor` property. */
type Data = { readonly [key: string]: string };

/** Returns what a key holds after an operation, if it held `old` before. */
function computeValue(old: Value, operation: Operation): Value {
  switch (operation.op) {
    case 'get':
      return old;
    case 'put':
      return operation.value;
    case 'append':
      return (old ?? '') + operation.value;
    case 'cas':
      return old === operation.expected ? operation.value : old;
  }
}

/** Returns the new data and the key's previous value. Must not modify `data`. */
function execute(data: Data, operation: Operation): { state: Data; answer: Answer } {
  const { key } = operation;
  const old = Object.hasOwn(data, key) ? (data[key] ?? null) : null;
  const value = computeValue(old, operation);
  if (value !== null) return { state: { ...data, [key]: value }, answer: old };
  const state = { ...data };
  delete state[key];
  return { state, answer: old };
}

export const store: Store = {
  empty: {},
  execute: (state, operation) => execute(state as Data, operation),
};
