/**
 * Implements all three services with Viewstamped Replication, using the disk instead of the
 * recovery protocol. Even reads go through the log, so correctness doesn't depend on clocks.
 */
import {
  type Consensus,
  FAULTS,
  type Start,
  type Store,
} from '../../../../../labs/lab7-project/types.ts';
import { Server } from './server.ts';

export const start: Start = (env, { workload, servers }): Consensus | Store => {
  const server = new Server(env, servers);
  const store: Store = {
    claim: { survives: FAULTS },
    get: (key) => server.call({ kind: 'get', key }),
    put: async (key, value) => {
      await server.call({ kind: 'put', key, value });
    },
    cas: (key, expected, value) => server.call({ kind: 'cas', key, expected, value }),
  };
  if (workload !== 'consensus') return store;
  return {
    claim: store.claim,
    propose: async (key, value) => (await store.cas(key, null, value)) ?? value,
  };
};
