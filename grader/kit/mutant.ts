/** Declares how the scenarios must catch a *mutant*, a solution with one deliberate bug. */
export type MutantDeclaration = {
  /** A label of the author's choice, such as the number of a bug report. */
  readonly bug?: string;
  /** The bug, in one sentence. */
  readonly mistake: string;
  /** IDs of scenarios that must catch the bug, whichever seeds are used (at the default count). */
  readonly killers: readonly [string, ...string[]];
  /** The ID of the rule (invariant) that the first failing scenario in `killers` must report. */
  readonly rule: string;
  /** `npm run matrix -- --waits` inserts delays. This says which delays hide the bug, and why. */
  readonly curedByWaits?: { readonly [place in 'start' | 'call' | 'message']?: string };
};

/** Type-checks a mutant's declaration and returns it unchanged. */
export const defineMutant = (declared: MutantDeclaration): MutantDeclaration => declared;
