/** Turns the folder or archive passed to `--entry` into a program that the engine can load. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { listDependencyLabs } from '../../engine/parent/submission/dependency-labs.ts';
import { GRADES_FOLDER } from '../../course/paths.ts';
import type { Lab } from '../../labs/index.ts';
import { readOneSubmission } from './read-one-submission.ts';
import type { FilesByLab } from '../submission/choose-files.ts';
import { unpackLabs, writeLabs } from '../submission/unpack-labs.ts';
import { openOnDisk, RefusedError } from '../submission/items.ts';
import {
  asSubmission,
  explainNoLab,
  listPrograms,
  readLabs,
  type SubmittedLabs,
} from '../submission/read-labs.ts';
import { OverBudgetError, UploadBudget } from '../submission/upload-budget.ts';

export type UnpackedEntry = {
  /** The path of the program's index.ts. */
  readonly entry: string;
  readonly remarks: readonly string[];
};

/**
 * Saves a permanent copy of the submission. Reports refer to lines in these files, and replaying a
 * saved failure needs the code.
 */
export function keepCopy(labs: FilesByLab): string {
  const name = createHash('sha256').update(JSON.stringify(labs)).digest('hex').slice(0, 8);
  const top = path.join(GRADES_FOLDER, 'submissions', name);
  try {
    writeLabs(top, labs);
    return top;
  } catch {
    // Fall back to a temporary folder, so that grading works in a read-only course.
    return unpackLabs(labs);
  }
}

/**
 * Opens a submission. If `file` is a single lab's folder, also looks next to that folder for the
 * lab's dependencies.
 */
function openSubmission(
  lab: Lab,
  file: string,
  budget: UploadBudget,
): Parameters<typeof readLabs>[0] {
  const real = fs.realpathSync(file);
  const isWholeFolder = fs.statSync(real).isDirectory() && path.basename(real) !== lab.folder;
  if (isWholeFolder) return asSubmission(openOnDisk(real, ''), budget);
  const lower = path.basename(real) === lab.folder ? listDependencyLabs(lab) : [];
  const items = [real, ...lower.map(({ folder }) => path.join(real, '..', folder))]
    .filter((one) => fs.existsSync(one))
    .map((one) => openOnDisk(one, path.basename(one)));
  return { name: '', path: '', items };
}

async function readSubmission(lab: Lab, file: string): Promise<SubmittedLabs | RefusedError> {
  const budget = new UploadBudget();
  try {
    return await readLabs(openSubmission(lab, file, budget), { labsToGrade: [lab], budget });
  } catch (error) {
    if (error instanceof OverBudgetError) return error;
    throw error;
  }
}

/**
 * @param inner the submission's path within `file`, if `file` is a whole class's download
 * @returns an error if the input isn't a valid submission for this lab
 */
export async function unpackEntry(
  lab: Lab,
  file: string,
  inner = '',
): Promise<UnpackedEntry | RefusedError> {
  const read = await (inner === ''
    ? readSubmission(lab, file)
    : readOneSubmission(lab, file, inner));
  if (read instanceof RefusedError) return read;
  const own = read.labs[lab.id];
  if (!own?.files) return new RefusedError(own?.refused ?? explainNoLab(read, [lab]));
  const entry = path.join(keepCopy(listPrograms(read)), 'labs', lab.folder, 'index.ts');
  const remarks = Object.values(read.labs).flatMap((one) => one.remarks);
  return { entry, remarks: [...remarks, ...read.problems.map(({ text }) => text)] };
}
