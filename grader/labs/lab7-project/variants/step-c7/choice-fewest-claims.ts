/** The solution, with only the two claims that the last step requires. */
import type { Start } from '../../../../../labs/lab7-project/types.ts';
import { claimLess } from '../../mutants/shared/claim-less.ts';

export const start: Start = claimLess('store', ['failover', 'clock']);
