/** Starting point for step A3: the register doesn't claim `failover` yet. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('register', ['loss']);
