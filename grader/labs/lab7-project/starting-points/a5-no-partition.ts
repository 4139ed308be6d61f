/** Starting point for step A5: the register doesn't claim `partition` yet. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('register', ['loss', 'failover', 'death']);
