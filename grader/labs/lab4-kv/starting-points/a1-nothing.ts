/** Before step A1: nothing is implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';

export const start = startWith({
  ...parts,
  store: { empty: {}, execute: () => todo('A1') },
  createServer: () => todo('A2'),
  createClerk: () => ({ call: () => todo('B1') }),
});
