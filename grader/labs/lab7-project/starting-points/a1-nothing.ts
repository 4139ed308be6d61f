/** Starting point for step A1: nothing is implemented. */
import { todo } from '#harness';
import type { Start } from '../../../../labs/lab7-project/types.ts';

const FIRST_STEPS = { register: 'A1', consensus: 'B1', store: 'C1' };

export const start: Start = (_, { workload }) => todo(FIRST_STEPS[workload]);
