/** Makes a program that the engine can load out of the folder or archive that `--entry` names. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { listDependencyLabs } from '../../engine/programs/dependency-labs.ts';
import { GRADES_FOLDER } from '../../engine/paths.ts';
import type { Lab } from '../../labs/index.ts';
import { readOneHandIn } from '../download/read-one-hand-in.ts';
import type { HandedInLabs } from './choose-files.ts';
import { unpackLabs, writeLabs } from './unpack-labs.ts';
import { openOnDisk, RefusedError } from './items.ts';
import {
  asSubmission,
  explainNoLab,
  listPrograms,
  readLabs,
  type SubmittedLabs,
} from './read-labs.ts';
import { OverBudgetError, UploadBudget } from './upload-budget.ts';

export type UnpackedEntry = {
  /** The path of its index.ts. */
  readonly entry: string;
  readonly remarks: readonly string[];
};

/** The copy stays, because the report names its lines, and a saved failure is replayed on it. */
function keepCopy(labs: HandedInLabs): string {
  const name = createHash('sha256').update(JSON.stringify(labs)).digest('hex').slice(0, 8);
  const top = path.join(GRADES_FOLDER, 'submissions', name);
  try {
    writeLabs(top, labs);
    return top;
  } catch {
    // A course that cannot be written to still grades.
    return unpackLabs(labs);
  }
}

/** The folder of a lab comes with the labs below it, if they lie beside it. */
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
 * @param inner the path of the submission within `file`, if that is the download of a class
 * @returns why it is not a submission for this lab, if it is not
 */
export async function unpackEntry(
  lab: Lab,
  file: string,
  inner = '',
): Promise<UnpackedEntry | RefusedError> {
  const read = await (inner === '' ? readSubmission(lab, file) : readOneHandIn(lab, file, inner));
  if (read instanceof RefusedError) return read;
  const own = read.labs[lab.id];
  if (!own?.files) return new RefusedError(own?.refused ?? explainNoLab(read, [lab]));
  const entry = path.join(keepCopy(listPrograms(read)), 'labs', lab.folder, 'index.ts');
  const remarks = Object.values(read.labs).flatMap((one) => one.remarks);
  return { entry, remarks: [...remarks, ...read.problems.map(({ text }) => text)] };
}
