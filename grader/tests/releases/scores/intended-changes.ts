export type IntendedChange = {
  /** Words from the item under *Scores* in the changelog that explains the change. */
  readonly changelog: string;
  /** By lab, a pattern for differences of the form `SCENARIO, PROGRAM: pass 5/5 → fail 0/5`. */
  readonly differences: Readonly<Record<string, RegExp>>;
};

/** The scores that have changed on purpose since the newest release. Each release empties this. */
export const INTENDED_CHANGES: readonly IntendedChange[] = [
  {
    changelog: "A custom scenario's final check always runs",
    differences: {
      lab2: /^worker-dies, (answer )?([AB]\d|C1)\b.*: pass 5\/5 → fail|^task-is-rerun, .*: vacuous/,
      lab3: /^follower-returns, (answer )?B2\b.*: pass 5\/5 → fail/,
      lab4: /^leader-is-deposed, answer A2: pass 5\/5 → fail/,
      lab5: /^controller-dies, (answer )?(B[345]|C1)\b.*: pass 5\/5 → fail/,
    },
  },
  {
    changelog: 'No comment decides whether Lab 4 or 5 runs on the reference',
    differences: { lab4: /on a buggy Raft: fail \S+ → pass/ },
  },
  {
    changelog: 'A short client ID no longer costs points in Lab 4',
    differences: { lab4: /^4b-clerks-of-one-node, .*16-bit client ID: fail \S+ → pass/ },
  },
];
