/** Part B. A consensus server. Use any design: you may change anything and add files. */
import { todo, type NodeId } from '#harness';
import type { AnyEnv, Consensus } from './types.ts';

export function createConsensus(env: AnyEnv, servers: readonly NodeId[]): Consensus {
  return {
    // List the faults that you tolerate. For example, 'loss' enables step B2.
    claim: { survives: [] },
    async propose(key, value) {
      return todo('B1');
    },
  };
}
