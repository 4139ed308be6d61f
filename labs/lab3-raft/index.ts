/** Given. The lab's entry point, which starts a server with your Raft. */
import { startWith } from './node.ts';
import { createRaft } from './raft.ts';

export type * from './types.ts';

export const start = startWith({ createRaft });
