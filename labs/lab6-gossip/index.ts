/** Given. The lab's entry point, which calls your `createReplica` whenever a node starts. */
import { createReplica } from './gossip.ts';
import type { Start } from './types.ts';

export const start: Start = (env, { replicas }) => createReplica(env, replicas);
