/** Part B. A consensus server. Use any design: you may change anything and add files. */
import type { NodeId } from '#harness';
import { Paxos } from './paxos.ts';
import type { AnyEnv, Consensus, Key, Text } from '../../../../../labs/lab7-project/types.ts';

export function createConsensus(env: AnyEnv, servers: readonly NodeId[]): Consensus {
  const paxos = new Paxos<Text>(env, servers);
  const decisions = new Map<Key, Promise<Text>>();
  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    async propose(key, value) {
      const decision = decisions.get(key) ?? paxos.propose(key, value);
      decisions.set(key, decision);
      return decision;
    },
  };
}
