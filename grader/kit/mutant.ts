/** Describes a mutant (a solution with one deliberate bug) and how the grader should catch it. */
export type MutantDeclaration = {
  /** A label of the author's choice, such as the number of a bug report. */
  readonly bug?: string;
  /** The bug, in one sentence. */
  readonly mistake: string;
  /** Scenarios that must fail on this mutant with the default number of seeds, for any seeds. */
  readonly killers: readonly [string, ...string[]];
  /** The rule that the first failing scenario in `killers` must report. */
  readonly rule: string;
  /** Points where an added delay fixes the bug, with the reason. `matrix --waits` skips them. */
  readonly curedByWaits?: { readonly [place in 'start' | 'call' | 'message']?: string };
};

/** Type-checks a mutant's declaration and returns it unchanged. */
export const defineMutant = (declared: MutantDeclaration): MutantDeclaration => declared;
