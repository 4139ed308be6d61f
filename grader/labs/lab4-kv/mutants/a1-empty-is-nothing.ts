import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { execute, type Data } from '../../../../solutions/lab4-kv/store.ts';

export const declaration = defineMutant({
  mistake: 'The store returns `null` for an empty string.',
  killers: ['4a-operations'],
  rule: 'tells-what-was-there',
});

export const start = startWith({
  ...parts,
  store: {
    empty: {},
    execute(state, operation) {
      const { state: next, answer } = execute(state as Data, operation);
      return { state: next, answer: answer === '' ? null : answer };
    },
  },
});
