/** Starting point for step B2: consensus claims to survive no faults. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('consensus', []);
