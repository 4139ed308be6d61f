/** Writes a workspace so that `init` can simply be rerun if it's killed partway through. */
import fs from 'node:fs';
import path from 'node:path';
import { renameWithRetry } from '../../util/rename-with-retry.mjs';
import type { Files } from './course-files.ts';

/** Files are staged inside the target folder, because it may be a mount point or a repository. */
const STAGING_PREFIX = '.init-part-';
/** The staging folder is renamed to this once all the files are written. */
const STAGED_FOLDER = '.init-whole';

/** Whether this is an incomplete staging folder, left by an `init` that was killed. */
export const isUnfinished = (name: string): boolean => name.startsWith(STAGING_PREFIX);

const remove = (folder: string): void => fs.rmSync(folder, { recursive: true, force: true });

/** Moves the staged files into place. Returns false if there is no complete staging folder. */
export function finishWorkspace(folder: string): boolean {
  const whole = path.join(folder, STAGED_FOLDER);
  if (!fs.existsSync(whole)) return false;
  // Move `.course` last, because its presence marks the folder as a workspace.
  const rank = (name: string): number => Number(name === '.course');
  for (const name of fs.readdirSync(whole).toSorted((a, b) => rank(a) - rank(b))) {
    const place = path.join(folder, name);
    if (fs.existsSync(place)) throw new Error(`${name} already exists; move it elsewhere`);
    renameWithRetry(path.join(whole, name), place);
  }
  fs.rmdirSync(whole);
  return true;
}

/** @throws if a file can't be written or moved into place */
export function writeWorkspace(folder: string, files: Files): void {
  const part = path.join(folder, `${STAGING_PREFIX}${process.pid}`);
  const created = fs.mkdirSync(folder, { recursive: true });
  try {
    remove(part);
    for (const [name, content] of files) {
      fs.mkdirSync(path.dirname(path.join(part, name)), { recursive: true });
      fs.writeFileSync(path.join(part, name), content);
    }
    renameWithRetry(part, path.join(folder, STAGED_FOLDER));
  } catch (error) {
    remove(created ?? part);
    throw error;
  }
  for (const name of fs.readdirSync(folder).filter(isUnfinished)) remove(path.join(folder, name));
  finishWorkspace(folder);
}
