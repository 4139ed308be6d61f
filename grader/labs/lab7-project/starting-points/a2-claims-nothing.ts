/** Starting point for step A2: the register claims to survive no faults. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('register', []);
