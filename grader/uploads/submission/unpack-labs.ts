import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isInside } from '../../util/find-file.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { LABS } from '../../labs/index.ts';
import type { FilesByLab } from './choose-files.ts';

/**
 * Maps each submitted file's destination path to its contents. Files go in `top/labs/`, with the
 * same layout as in the course repository.
 * @throws if a file would be outside its lab's folder
 */
export function placeLabs(top: string, labs: FilesByLab): Map<string, string> {
  const files = new Map<string, string>();
  for (const lab of LABS) {
    const folder = path.resolve(top, 'labs', lab.folder);
    for (const [name, text] of Object.entries(labs[lab.id] ?? {})) {
      const file = path.resolve(folder, name);
      if (!isInside(file, folder)) throw new Error(`the file ${name} is outside its lab's folder`);
      files.set(file, text);
    }
  }
  return files;
}

export function writeLabs(top: string, labs: FilesByLab): void {
  for (const [file, text] of placeLabs(top, labs)) writeFileAtomic(file, text);
}

/** Writes the submitted labs to a new temporary folder, which the caller must remove. */
export function unpackLabs(labs: FilesByLab): string {
  // Reports show real paths, and on macOS the temporary folder's path contains a symlink.
  const top = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'partial-failure-'));
  try {
    writeLabs(top, labs);
    return top;
  } catch (error) {
    fs.rmSync(top, { recursive: true, force: true });
    throw error;
  }
}
