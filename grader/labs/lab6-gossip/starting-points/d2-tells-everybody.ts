/**
 * Starting point for step D2: each write is sent directly to all other replicas, without batching.
 */
import { DirectReplica } from '../mutants/shared/direct-replica.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

export const start = startWithReplica(DirectReplica);
