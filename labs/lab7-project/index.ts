/** Given. The lab's entry point, which builds a node's program from your files. */
import { createConsensus } from './consensus.ts';
import { createRegister } from './register.ts';
import { createStore } from './replicated-store.ts';
import type { Start } from './types.ts';

const CREATORS = { register: createRegister, consensus: createConsensus, store: createStore };

export const start: Start = (env, { workload, servers }) => CREATORS[workload](env, servers);
