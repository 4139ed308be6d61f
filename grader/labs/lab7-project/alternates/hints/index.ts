/** This folder is generated from solutions/lab7-project/steps/. */
import { createConsensus } from './consensus.ts';
import { createRegister } from './register.ts';
import { createStore } from './replicated-store.ts';
import type { Start } from '../../../../../labs/lab7-project/types.ts';

const CREATORS = { register: createRegister, consensus: createConsensus, store: createStore };

export const start: Start = (env, { workload, servers }) => CREATORS[workload](env, servers);
