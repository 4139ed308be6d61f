/** Starting point for step B1: consensus isn't implemented. */
import { claimLess } from '../mutants/shared/claim-less.ts';

export const start = claimLess('consensus');
