/** Reports the `init` flags that a new handout lacks, which are easy to forget. */
import { readWorkspaceRecord, type WorkspaceRecord } from '../../workspace/record.ts';

/** Call this after updating the workspace in `root`, with its record from before. */
export function describeChoices(root: string, before: WorkspaceRecord | undefined): string[] {
  const after = readWorkspaceRecord(root)?.choices;
  if (!before || !after) return [];
  const { suites, hasSolutions } = before.choices;
  const lines = suites
    .filter((name) => !after.suites.includes(name))
    .map((name) => `The suite ${name} no longer applies: init wasn't given it with --suites.`);
  if (after.hasSolutions && !hasSolutions)
    lines.push("The solutions are now included: init wasn't given --no-solutions.");
  return lines;
}
