/** Starting point for step A7: the register doesn't claim `clock` yet. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('register', ['loss', 'failover', 'death', 'partition', 'restart']);
