import type { Answer, Key, Operation, Store, Value } from '../../../../../labs/lab4-kv/types.ts';

export type Data = { readonly [key: Key]: string };

/** Returns a key's value after an operation, given its previous value. */
function computeValue(before: Value, operation: Operation): Value {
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

export const readKey = (data: Data, key: Key): Value =>
  Object.hasOwn(data, key) ? (data[key] ?? null) : null;

export function execute(data: Data, operation: Operation): { state: Data; answer: Answer } {
  const { key } = operation;
  const answer = readKey(data, key);
  const value = computeValue(answer, operation);
  if (value === answer) return { state: data, answer };
  const { [key]: _replaced, ...others } = data;
  return { state: value === null ? others : { ...others, [key]: value }, answer };
}

export const store: Store = {
  empty: {},
  execute: (state, operation) => execute(state as Data, operation),
};
