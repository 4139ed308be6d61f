/** This folder is generated from solutions/lab4-kv/steps/. */
export * from '../../../../../labs/lab4-kv/types.ts';

import { createClerk } from './clerk.ts';
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import { createReadIndexServer } from './reads.ts';
import { createReplica } from './replica.ts';
import { createServer } from './server.ts';
import { kv } from './sessions.ts';
import { store } from './store.ts';

export const start = startWith({
  store,
  createReplica,
  kv,
  createServer,
  createClerk,
  createReadIndexServer,
});
