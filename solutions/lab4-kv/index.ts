/** The reference solution for Lab 4. */
import { startWith, type Parts } from '../../labs/lab4-kv/node.ts';
import { createClerk } from './clerk.ts';
import { createReadIndexServer } from './reads.ts';
import { createReplica } from './replica.ts';
import { createServer } from './server.ts';
import { kv } from './sessions.ts';
import { store } from './store.ts';

export * from '../../labs/lab4-kv/types.ts';

export const parts: Parts = {
  store,
  createReplica,
  kv,
  createServer,
  createClerk,
  createReadIndexServer,
};

export const start = startWith(parts);
