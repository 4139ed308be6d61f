/** This folder is generated from solutions/lab6-gossip/steps/. */
import { createReplica } from './gossip.ts';
import type { Start } from '../../../../../labs/lab6-gossip/types.ts';

export const start: Start = (env, { replicas }) => createReplica(env, replicas);
