/** Step A1. The four operations on plain data, without replication. */
import { todo } from '#harness';
import type { Answer, Operation, Store } from './types.ts';

/** Maps keys to values. Note that even `{}` inherits a `constructor` property. */
type Data = { readonly [key: string]: string };

/** A1. Returns the new data and the key's previous value. Must not modify `data`. */
function execute(data: Data, operation: Operation): { state: Data; answer: Answer } {
  return todo('A1');
}

export const store: Store = {
  empty: {},
  execute: (state, operation) => execute(state as Data, operation),
};
