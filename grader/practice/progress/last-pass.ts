/** Chooses the saved version that a report compares the code with, for the CLI and the editor. */
import { fingerprintCode } from './fingerprint-code.ts';
import { CodeChanges, type FindChanges } from '../../engine/parent/evidence/code-changes.ts';
import type { StartEvidence } from './untouched-steps.ts';

/** A version of the student's files, and the steps that it passed itself. */
export type SavedVersion = Pick<StartEvidence, 'files'> & { readonly steps: readonly string[] };

type Evidence = Pick<StartEvidence, 'files' | 'record' | 'starts'>;

/**
 * A step that has regressed is compared with the code that last passed it, and a new step with the
 * code that reached it. So buggy code isn't chosen just because it passes some other step.
 * @param versions newest first
 */
export function findLastPass(
  step: string,
  versions: readonly SavedVersion[],
  { record, starts }: Omit<Evidence, 'files'>,
): SavedVersion | undefined {
  const isLastPass = ({ steps, files }: SavedVersion): boolean =>
    record.has(step) ? steps.includes(step) : fingerprintCode(files) === starts.get(step);
  const completesNewStep = ({ steps }: SavedVersion, index: number): boolean =>
    steps.some((id) => versions.slice(index + 1).every((older) => !older.steps.includes(id)));
  // A skipped step has no recorded start, and neither has a step of an independent part.
  return versions.find(isLastPass) ?? versions.find(completesNewStep) ?? versions.at(-1);
}

export const compareWithLastPass =
  (versions: readonly SavedVersion[], evidence: Evidence): FindChanges =>
  (step) => {
    try {
      const passed = findLastPass(step, versions, evidence)?.files;
      return passed?.size ? new CodeChanges(passed, evidence.files) : undefined;
    } catch {
      // Deeply nested code can overflow the stack, which mustn't cost the grade.
      return undefined;
    }
  };
