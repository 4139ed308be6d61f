/** Before step D1: the store is complete, but reads go through the log. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { createClerk } from '../../../../solutions/lab4-kv/kv-clerk.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';

export const start = startWith({
  ...parts,
  createClerk,
  createReadIndexServer: () => todo('D1'),
});
