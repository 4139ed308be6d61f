import type { Answer, Key, Operation, Store, Value } from '../../../../../labs/lab4-kv/types.ts';

/** Key-value pairs in insertion order. */
export type Pairs = readonly (readonly [Key, string])[];

export const findValue = (pairs: Pairs, key: Key): Value =>
  pairs.find(([name]) => name === key)?.[1] ?? null;

function write(pairs: Pairs, key: Key, value: Value): Pairs {
  const place = pairs.findIndex(([name]) => name === key);
  if (value === null) return pairs.filter((_pair, i) => i !== place);
  return place < 0 ? [...pairs, [key, value]] : pairs.with(place, [key, value]);
}

export function execute(pairs: Pairs, operation: Operation): { state: Pairs; answer: Answer } {
  const { op, key } = operation;
  const answer = findValue(pairs, key);
  if (op === 'get' || (op === 'cas' && answer !== operation.expected))
    return { state: pairs, answer };
  const value = op === 'append' ? `${answer ?? ''}${operation.value}` : operation.value;
  return { state: write(pairs, key, value), answer };
}

export const store: Store = {
  empty: [],
  execute: (state, operation) => execute(state as Pairs, operation),
};
