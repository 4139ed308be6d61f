/** Part A. A register server. Use any design: you may change anything and add files. */
import { todo, type NodeId } from '#harness';
import type { AnyEnv, Register } from './types.ts';

export function createRegister(env: AnyEnv, servers: readonly NodeId[]): Register {
  return {
    // List the faults that you tolerate. For example, 'loss' enables step A2.
    claim: { survives: [] },
    async get(key) {
      return todo('A1');
    },
    async put(key, value) {
      todo('A1');
    },
  };
}
