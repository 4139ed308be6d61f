/** Part B. Consensus with one Paxos instance for each key. */
import type { NodeId } from '#harness';
import { createPaxos } from './paxos.ts';
import type { AnyEnv, Consensus, Key, Text } from '../../../../../labs/lab7-project/types.ts';

export function createConsensus(env: AnyEnv, servers: readonly NodeId[]): Consensus {
  const runProposer = createPaxos<Text>(env, servers);
  const proposers = new Map<Key, Promise<Text>>();
  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    propose(key: Key, value: Text): Promise<Text> {
      const proposer = proposers.get(key) ?? runProposer(key, value);
      proposers.set(key, proposer);
      return proposer;
    },
  };
}
