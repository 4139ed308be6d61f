/** Writes a workspace so that a kill leaves nothing in the way of the next `init`. */
import fs from 'node:fs';
import path from 'node:path';
import { renameWithRetry } from '../../engine/install/rename-with-retry.mjs';
import type { Files } from './course-files.ts';

/** The folder itself may be a mount or a repository, so the files are prepared within it. */
const PART = '.init-part-';
/** The name of that folder when it has all files. */
const WHOLE = '.init-whole';

/** What a killed `init` has left, before it moved anything into its place. */
export const isUnfinished = (name: string): boolean => name.startsWith(PART);

const remove = (folder: string): void => fs.rmSync(folder, { recursive: true, force: true });

/** Moves prepared files into their places. @returns false if there are none */
export function finishWorkspace(folder: string): boolean {
  const whole = path.join(folder, WHOLE);
  if (!fs.existsSync(whole)) return false;
  // `.course` makes the folder a workspace, so it comes last.
  const rank = (name: string): number => Number(name === '.course');
  for (const name of fs.readdirSync(whole).toSorted((a, b) => rank(a) - rank(b))) {
    const place = path.join(folder, name);
    if (fs.existsSync(place)) throw new Error(`${name} already exists; move it elsewhere`);
    renameWithRetry(path.join(whole, name), place);
  }
  fs.rmdirSync(whole);
  return true;
}

/** @throws what writing throws */
export function writeWorkspace(folder: string, files: Files): void {
  const part = path.join(folder, `${PART}${process.pid}`);
  const created = fs.mkdirSync(folder, { recursive: true });
  try {
    remove(part);
    for (const [name, content] of files) {
      fs.mkdirSync(path.dirname(path.join(part, name)), { recursive: true });
      fs.writeFileSync(path.join(part, name), content);
    }
    renameWithRetry(part, path.join(folder, WHOLE));
  } catch (error) {
    remove(created ?? part);
    throw error;
  }
  for (const name of fs.readdirSync(folder).filter(isUnfinished)) remove(path.join(folder, name));
  finishWorkspace(folder);
}
