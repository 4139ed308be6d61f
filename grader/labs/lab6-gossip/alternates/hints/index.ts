/** Does what the assignment and its deepest hints say, and nothing more. A model wrote it. */
import type { Start } from '../../../../../labs/lab6-gossip/types.ts';
import { createReplica } from './gossip.ts';

export const start: Start = (env, { replicas }) => createReplica(env, replicas);
