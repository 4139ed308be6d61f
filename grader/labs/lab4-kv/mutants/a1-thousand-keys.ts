import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { execute, type Data } from '../../../../solutions/lab4-kv/store.ts';

export const declaration = defineMutant({
  mistake: 'The store ignores writes to new keys once it holds 1,000 keys.',
  killers: ['4a-operations'],
  rule: 'tells-what-was-there',
});

export const start = startWith({
  ...parts,
  store: {
    empty: {},
    execute(before, operation) {
      const { state, answer } = execute(before as Data, operation);
      return { state: Object.keys(state).length > 1000 ? before : state, answer };
    },
  },
});
