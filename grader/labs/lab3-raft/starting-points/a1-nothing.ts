/** Before step A1: nothing is implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab3-raft/node.ts';

export const start = startWith({ createRaft: () => todo('A1') });
