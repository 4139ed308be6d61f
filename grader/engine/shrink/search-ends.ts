/** How the search for a shorter run can end. */
export const SEARCH_ENDS = [
  /** No single fault or operation can be removed. */
  'minimal',
  /** Many candidates in a row were hardly shorter. */
  'no-gain',
  /** It has cost all that it may. */
  'budget',
  /** The program has hung in a candidate. */
  'aborted',
  /** The run is not shown now, so the search is left to `replay`. */
  'put-off',
  /** The rule speaks of the whole story, or the story never ended. */
  'not-possible',
] as const;

export type SearchEnd = (typeof SEARCH_ENDS)[number];
