/** Starting point for step A4: the register doesn't claim `death` yet. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('register', ['loss', 'failover']);
