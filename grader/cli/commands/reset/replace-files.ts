import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../../engine/base/usage-error.ts';
import { displayPath, GRADES_FOLDER, WORKSPACE } from '../../../engine/paths.ts';
import { describeWriteError } from '../../../engine/saved/write-errors.ts';
import { writeFileAtomic } from '../../../engine/saved/write-file-atomic.ts';

/**
 * Replaces workspace files after backing them up in `.grades/before-reset/`. A file that maps to
 * undefined is deleted.
 * @returns the backup folder, or undefined if none of the files existed
 * @throws UsageError
 */
export function replaceFiles(texts: ReadonlyMap<string, string | undefined>): string | undefined {
  const time = new Date().toISOString().replaceAll(':', '-');
  const kept = path.join(GRADES_FOLDER, 'before-reset', time);
  for (const [file, text] of texts) {
    const here = path.join(WORKSPACE, file);
    try {
      const found = fs.lstatSync(here, { throwIfNoEntry: false });
      // Without a filter, some versions of Node on Windows skip folders with accented names.
      const options = { recursive: true, filter: () => true };
      if (found) fs.cpSync(here, path.join(kept, file), options);
      if (text === undefined || found?.isDirectory()) fs.rmSync(here, { recursive: true });
      if (text !== undefined) writeFileAtomic(here, text);
    } catch (error) {
      const others = fs.existsSync(kept) ? ` Your previous files are in ${displayPath(kept)}.` : '';
      throw new UsageError(`${file} cannot be replaced: ${describeWriteError(error)}.${others}`);
    }
  }
  return fs.existsSync(kept) ? displayPath(kept) : undefined;
}
