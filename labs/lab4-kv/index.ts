/** Given. The lab's entry point, which builds a node's program from your files. */
export * from './types.ts'; // First, so that it's loaded before any of your files.

import { createClerk } from './clerk.ts';
import { startWith } from './node.ts';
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
