/** Compares the `init` options of a handout with those of its next release. */
import type { WorkspaceRecord } from './record.ts';

type Choices = WorkspaceRecord['choices'];

/** What leaving out one of `init`'s flags does to a handout. */
export type ChangedChoice = {
  readonly effect: string;
  /** The flag of `init` that keeps the earlier choice. */
  readonly keptBy: string;
  /** The flag of `update` that asks for the change. */
  readonly allowedBy?: 'add-solutions' | 'drop-suites';
};

export function listChangedChoices(before: Choices, after: Choices): ChangedChoice[] {
  const changes: ChangedChoice[] = before.suites
    .filter((name) => !after.suites.includes(name))
    .map((name) => ({
      effect: `drops the suite ${name}`,
      keptBy: "--suites with that suite's folder",
      allowedBy: 'drop-suites',
    }));
  if (after.hasSolutions && !before.hasSolutions)
    changes.push({
      effect: 'adds the solutions',
      keptBy: '--no-solutions',
      allowedBy: 'add-solutions',
    });
  if (before.labs && !after.labs)
    changes.push({
      effect: 'adds every lab',
      keptBy: `--labs ${before.labs.join(',')}, followed by the labs to add`,
    });
  return changes;
}

export const describeChangedChoice = ({ effect, keptBy }: ChangedChoice): string =>
  `This release ${effect}. To prevent that, give init ${keptBy}.`;
