export type IntendedChange = {
  /** Words from the item under *Scores* in the changelog that explains the change. */
  readonly changelog: string;
  /** By lab, a pattern for differences of the form `SCENARIO, PROGRAM: pass 5/5 → fail 0/5`. */
  readonly differences: Readonly<Record<string, RegExp>>;
};

/** The scores that have changed on purpose since the newest release. Each release empties this. */
export const INTENDED_CHANGES: readonly IntendedChange[] = [
  {
    changelog: "a task must get a new backup if its backup's worker crashes",
    differences: { lab2: /^2d-lost-(map|reduce)-backup, .*: absent → / },
  },
  {
    changelog: '`2d-lost-map-backup` takes a point from `2d-slow-map`',
    differences: { lab2: /^2d-(slow-map|swarm), .*: (\S+) \d\/[46] → \2 \d\/[35]$/ },
  },
];
