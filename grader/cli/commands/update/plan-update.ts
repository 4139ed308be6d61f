/** Decides what `npm run update` does with each file that the newer course changes. */
import fs from 'node:fs';
import path from 'node:path';
import { describeFile } from './finish-update.mjs';
import { hashFile } from '../../workspace/record.ts';
import { isProgramFile, readIfThere, type CourseChange } from './course-update.ts';

export type UpdateStep = CourseChange & {
  /**
   * `update`: the file is unmodified, so apply the course's change.
   * `merge`: the file was modified, and `after` has both those edits and the course's change.
   * `keep`: the student has modified the file, so leave it alone.
   * `overwrite`: the file was modified, but the course can't run without the new version.
   * `replace-edit`: an instructor probably made the local edits, so install their new version.
   */
  readonly action: 'update' | 'merge' | 'keep' | 'overwrite' | 'replace-edit';
  /** The file's hash at planning time, or 'missing', or 'no plain file' (a link or folder). */
  readonly diskState: string;
};

/** Returns undefined if the file already matches the newer course. */
function chooseAction(localPath: string, change: CourseChange, diskState: string) {
  const { file, kind, unmodifiedHashes, isFromInstructor, mayBeInstructorEdit } = change;
  const newContents = change.after;
  if (diskState === 'missing') {
    if (!newContents) return undefined;
    // Treat a deletion as the student's edit, except for files that students must not change:
    // lab files that we provide (`given`) and the course's infrastructure (`course`).
    const isRequired = kind === 'given' || kind === 'course';
    return unmodifiedHashes.length === 0 || isRequired ? 'update' : 'keep';
  }
  if (diskState === 'no plain file') return 'keep';
  const hash = hashFile(fs.readFileSync(localPath));
  if (newContents && hash === hashFile(newContents)) return undefined;
  if (unmodifiedHashes.includes(hash)) return 'update';
  if (kind === 'course') return newContents ? 'overwrite' : 'keep';
  // `mayBeInstructorEdit` is only a guess, so don't risk replacing a file that affects grading.
  if (file === 'package.json' || isProgramFile(file)) return 'keep';
  return newContents && isFromInstructor && mayBeInstructorEdit ? 'replace-edit' : 'keep';
}

export const planUpdate = (folder: string, changes: readonly CourseChange[]): UpdateStep[] =>
  changes.flatMap((change): UpdateStep[] => {
    const localPath = path.join(folder, change.file);
    const diskState = describeFile(localPath);
    const action = chooseAction(localPath, change, diskState);
    if (!action) return [];
    const isEdited = action !== 'update' && diskState !== 'no plain file';
    const edited = isEdited ? readIfThere(localPath) : undefined;
    const merged = edited && change.merge?.(edited);
    if (!merged) return [{ ...change, action, diskState }];
    return merged.equals(edited) ? [] : [{ ...change, after: merged, action: 'merge', diskState }];
  });
