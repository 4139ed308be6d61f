/** This folder is generated from solutions/lab3-raft/steps/. */
export * from '../../../../../labs/lab3-raft/types.ts';

import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { createRaft } from './raft.ts';

export const start = startWith({ createRaft });
