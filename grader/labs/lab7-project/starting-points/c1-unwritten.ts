/** Starting point for step C1: the store isn't implemented. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('store');
