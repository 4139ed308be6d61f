/** Before step B1: there are no clerks, and duplicate requests are executed again. */
import { todo } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab4-kv/node.ts';
import { partsWithoutSessions } from './b2-asks-again.ts';

export const partsWithoutClerks: Parts = {
  ...partsWithoutSessions,
  createClerk: () => ({ call: () => todo('B1') }),
};

export const start = startWith(partsWithoutClerks);
