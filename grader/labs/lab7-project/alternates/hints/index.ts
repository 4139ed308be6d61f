/** Does what the hints say, and nothing more. The store runs one Paxos instance per log slot. */
import type { Start } from '../../../../../labs/lab7-project/types.ts';
import { createConsensus } from './consensus.ts';
import { createRegister } from './register.ts';
import { createStore } from './replicated-store.ts';

const CREATORS = { register: createRegister, consensus: createConsensus, store: createStore };

export const start: Start = (env, { workload, servers }) => CREATORS[workload](env, servers);
