/** `#kit/mutant`: the API for declaring a mutant, a solution with one deliberate bug. */
export { defineMutant, type MutantDeclaration } from '../../kit/mutant.ts';

export * from '../former-names/mutant.ts'; // Deprecated aliases.
