export type IntendedChange = {
  /** Words from the item under *Scores* in the changelog that explains the change. */
  readonly changelog: string;
  /** By lab, a pattern for differences of the form `SCENARIO, PROGRAM: pass 5/5 → fail 0/5`. */
  readonly differences: Readonly<Record<string, RegExp>>;
};

/** The scores that have changed on purpose since the newest release. Each release empties this. */
export const INTENDED_CHANGES: readonly IntendedChange[] = [
  {
    changelog: 'lets a `get` read a locked key',
    differences: { lab5: /^5d-crossed, D1 that lets a get ignore a lock: pass 1\/1 → fail 0\/1$/ },
  },
];
