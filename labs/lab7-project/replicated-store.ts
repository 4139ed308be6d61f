/** Part C. A store server. Use any design: you may change anything and add files. */
import { todo, type NodeId } from '#harness';
import type { AnyEnv, Store } from './types.ts';

export function createStore(env: AnyEnv, servers: readonly NodeId[]): Store {
  return {
    // List the faults that you tolerate. For example, 'loss' enables step C2.
    claim: { survives: [] },
    async get(key) {
      return todo('C1');
    },
    async put(key, value) {
      todo('C1');
    },
    async cas(key, expected, value) {
      return todo('C1');
    },
  };
}
