/**
 * Primary-backup with a view service, for all three parts. It saves nothing to disk and the view
 * service isn't replicated, so it doesn't claim to survive restarts or the loss of an arbitrary
 * minority.
 */
import type { Consensus, Start, Store } from '../../../../../labs/lab7-project/types.ts';
import { createStore } from './replicated-store.ts';

/** Builds consensus on `cas`: the first proposal that finds the key empty wins. */
const createConsensus = (store: Store): Consensus => ({
  claim: store.claim,
  propose: async (key, value) => (await store.cas(key, null, value)) ?? value,
});

export const start: Start = (env, { workload, servers }) => {
  const store = createStore(env, servers);
  return workload === 'consensus' ? createConsensus(store) : store;
};
