/** Starting point for step A6: the register doesn't claim `restart` yet. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('register', ['loss', 'failover', 'death', 'partition']);
