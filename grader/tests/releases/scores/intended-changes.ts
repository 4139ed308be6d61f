export type IntendedChange = {
  /** Words from the item under *Scores* in the changelog that explains the change. */
  readonly changelog: string;
  /** By lab, a pattern for differences of the form `SCENARIO, PROGRAM: pass 5/5 → fail 0/5`. */
  readonly differences: Readonly<Record<string, RegExp>>;
};

/** The scores that have changed on purpose since the newest release. Each release empties this. */
export const INTENDED_CHANGES: readonly IntendedChange[] = [
  {
    changelog: 'Ten scenarios now have a point each',
    differences: {
      lab1: /^1d-(last-reply|kept-outcome), .*: absent → /,
      lab2: /^2d-long-tasks, .*: absent → /,
      lab4: /^4d-(index-outlives-leader|first-after-restart), .*: absent → /,
      lab5: /^5.-(power-failure|no-directory|unknown-write|expired-session), .*: absent → /,
      lab7: /^7b-crowds, .*: absent → /,
    },
  },
  {
    // Each of these keeps its verdict.
    changelog: 'Their points come from',
    differences: {
      lab1: /^1d-storm, .*: (\S+) \d\/5 → \1 \d\/3$/,
      lab2: /^2d-slow-map, .*: (\S+) \d\/5 → \1 \d\/4$/,
      lab4: /^4d-(?:new-leader|left-behind), .*: (\S+) \d\/\d → \1 \d\/\d$/,
      lab5: /^5.-(?:under-way|one-group-is-down|all-restart|lost-decision), .*: (\S+) \S+ → \1 /,
      lab7: /^7b-quiet, .*: (\S+) \d\/2 → \1 \d\/1$/,
    },
  },
  {
    changelog: 'repeat some writes',
    differences: { lab6: /^6c-swarm, C2 that applies a remove ahead of its causes: pass .* fail/ },
  },
];
