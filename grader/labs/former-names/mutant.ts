/** `#kit/mutant`, plus deprecated aliases for the names in release 39f4c18. */
import type { MutantDeclaration } from '../../kit/mutant.ts';

export * from '../../kit/mutant.ts';

/** @deprecated */
export type Mutant = Omit<MutantDeclaration, 'mistake'> & { readonly what: string };

/** @deprecated */
export const mutant = (declared: Mutant): Mutant & MutantDeclaration => ({
  ...declared,
  mistake: declared.what,
});
