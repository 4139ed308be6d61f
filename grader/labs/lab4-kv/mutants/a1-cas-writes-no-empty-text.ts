import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { Store } from '../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';

export const declaration = defineMutant({
  mistake: 'The store removes a key when a `cas` writes an empty string.',
  killers: ['4a-operations'],
  rule: 'tells-what-was-there',
});

const store: Store = {
  ...parts.store,
  execute: (state, operation) =>
    parts.store.execute(
      state,
      operation.op === 'cas' ? { ...operation, value: operation.value || null } : operation,
    ),
};

export const start = startWith({ ...parts, store });
