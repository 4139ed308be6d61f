import fs from 'node:fs';
import path from 'node:path';
import { describeFile } from './finish-update.mjs';
import { hashFile } from '../../workspace/record.ts';
import { isProgramFile, type CourseChange } from './course-update.ts';

export type UpdateStep = CourseChange & {
  /**
   * `take`: the file is unmodified, so apply the course's change.
   * `keep`: the student has modified the file, so leave it alone.
   * `overwrite`: the file was modified, but the course can't run without the new version.
   * `renew`: replace what is probably the instructor's older version with their new one.
   */
  readonly action: 'take' | 'keep' | 'overwrite' | 'renew';
  /** The file's state at planning time, from `describeFile`. */
  readonly found: string;
};

/** Returns undefined if the file already matches the newer course. */
function chooseAction(localPath: string, change: CourseChange, found: string) {
  const { file, kind, unmodifiedHashes, after, isFromInstructor, mayBeInstructorEdit } = change;
  if (found === 'missing') {
    if (!after) return undefined;
    // Treat a deletion as the student's edit, except for files that students must not change.
    return unmodifiedHashes.length === 0 || kind === 'given' || kind === 'course' ? 'take' : 'keep';
  }
  if (found === 'no plain file') return 'keep';
  const hash = hashFile(fs.readFileSync(localPath));
  if (after && hash === hashFile(after)) return undefined;
  if (unmodifiedHashes.includes(hash)) return 'take';
  if (kind === 'course') return after ? 'overwrite' : 'keep';
  // `mayBeInstructorEdit` is only a guess, so it never replaces a file that grading depends on.
  const isNeeded = file === 'package.json' || isProgramFile(file);
  return after && isFromInstructor && mayBeInstructorEdit && !isNeeded ? 'renew' : 'keep';
}

/** Decides what to do with each changed file, without modifying anything. */
export const planUpdate = (folder: string, changes: readonly CourseChange[]): UpdateStep[] =>
  changes.flatMap((change) => {
    const localPath = path.join(folder, change.file);
    const found = describeFile(localPath);
    const action = chooseAction(localPath, change, found);
    return action ? [{ ...change, action, found }] : [];
  });
