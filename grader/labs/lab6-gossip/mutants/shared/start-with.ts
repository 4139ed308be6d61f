/** Helpers that start the solution with some of its classes replaced by a mutant's. */
import type { Start } from '../../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import { Copy } from '../../../../../solutions/lab6-gossip/merge.ts';

export const startWithReplica =
  (MutantReplica: typeof GossipReplica, MutantCopy = Copy): Start =>
  (env, { replicas }) =>
    new MutantReplica(env, replicas, new MutantCopy()).start();

export const startWithCopy = (Mutant: typeof Copy): Start =>
  startWithReplica(GossipReplica, Mutant);
