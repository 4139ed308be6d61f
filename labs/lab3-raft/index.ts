/** Given. The lab's entry point, which starts a server with your Raft. */
export * from './types.ts'; // First, so that it's loaded before any of your files.

import { startWith } from './node.ts';
import { createRaft } from './raft.ts';

export const start = startWith({ createRaft });
