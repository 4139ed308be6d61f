/** Declares how the scenarios must catch a *mutant*, a solution with one deliberate bug. */
export type MutantDeclaration = {
  /** A label of the author's choice, such as the number of a bug report. */
  readonly bug?: string;
  /** The bug, in one sentence. */
  readonly mistake: string;
  /** IDs of the scenarios that must catch the bug with any set of seeds of the default size. */
  readonly killers: readonly [string, ...string[]];
  /** The ID of the rule (invariant) that the first failing scenario in `killers` must report. */
  readonly rule: string;
  /** Which of the delays inserted by `npm run matrix -- --waits` hide the bug, and why. */
  readonly curedByWaits?: { readonly [place in 'start' | 'call' | 'message']?: string };
};

/** Type-checks a mutant's declaration and returns it unchanged. */
export const defineMutant = (declared: MutantDeclaration): MutantDeclaration => declared;
