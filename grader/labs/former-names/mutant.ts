/**
 * The deprecated aliases in `#kit/mutant`, for the names in release 39f4c18. This file exports the
 * current names too, because the tsconfig.json of a suite from before 1.6.0 points here.
 */
import type { MutantDeclaration } from '../../kit/mutant.ts';

export * from '../../kit/mutant.ts';

/** @deprecated Use `MutantDeclaration`. */
export type Mutant = Omit<MutantDeclaration, 'mistake'> & { readonly what: string };

/** @deprecated Use `defineMutant`. */
export const mutant = (declared: Mutant): Mutant & MutantDeclaration => ({
  ...declared,
  mistake: declared.what,
});
