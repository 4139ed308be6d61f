import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../../util/usage-error.ts';
import { displayPath, GRADES_FOLDER, WORKSPACE } from '../../../course/paths.ts';
import { describeWriteError } from '../../../util/write-errors.ts';
import { writeFileAtomic } from '../../../util/write-file-atomic.ts';

export const BACKUPS_FOLDER = path.join(GRADES_FOLDER, 'before-reset');

const exists = (file: string): boolean =>
  fs.lstatSync(file, { throwIfNoEntry: false }) !== undefined;

/**
 * Copies workspace files to a new folder in `.grades/before-reset/`.
 * @returns the folder, or undefined if none of the files exist
 * @throws UsageError
 */
export function backUpFiles(files: Iterable<string>): string | undefined {
  const folder = path.join(BACKUPS_FOLDER, new Date().toISOString().replaceAll(':', '-'));
  for (const file of files) {
    const here = path.join(WORKSPACE, file);
    try {
      // Without a filter, some versions of Node on Windows skip folders with accented names.
      const options = { recursive: true, filter: () => true };
      if (exists(here)) fs.cpSync(here, path.join(folder, file), options);
    } catch (error) {
      // A partial backup must not pass for the student's latest work.
      if (fs.existsSync(folder)) fs.rmSync(folder, { recursive: true });
      const why = describeWriteError(error);
      throw new UsageError(`${file} cannot be backed up: ${why}. Nothing was changed.`);
    }
  }
  return fs.existsSync(folder) ? folder : undefined;
}

/**
 * Replaces workspace files. A file that maps to undefined is deleted.
 * @param backup the folder that has the previous files, if any
 * @throws UsageError
 */
export function replaceFiles(
  contents: ReadonlyMap<string, string | Uint8Array | undefined>,
  backup: string | undefined,
): void {
  for (const [file, content] of contents) {
    const here = path.join(WORKSPACE, file);
    try {
      const isFolder = fs.lstatSync(here, { throwIfNoEntry: false })?.isDirectory();
      if (content === undefined || isFolder) fs.rmSync(here, { recursive: true });
      if (content !== undefined) writeFileAtomic(here, content);
    } catch (error) {
      const others = backup ? ` Your previous files are in ${displayPath(backup)}.` : '';
      throw new UsageError(`${file} cannot be replaced: ${describeWriteError(error)}.${others}`);
    }
  }
}
