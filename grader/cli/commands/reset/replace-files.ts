import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../../engine/base/usage-error.ts';
import { displayPath, GRADES_FOLDER, WORKSPACE } from '../../../engine/paths.ts';
import { describeWriteError } from '../../../engine/saved/write-errors.ts';
import { writeFileAtomic } from '../../../engine/saved/write-file-atomic.ts';

/**
 * Gives files of the student other texts; a file without a text is removed. What was in their
 * places is kept beside the grades first.
 * @returns the folder that keeps it; undefined if all of the files were missing
 * @throws UsageError
 */
export function replaceFiles(texts: ReadonlyMap<string, string | undefined>): string | undefined {
  const time = new Date().toISOString().replaceAll(':', '-');
  const kept = path.join(GRADES_FOLDER, 'before-reset', time);
  for (const [file, text] of texts) {
    const here = path.join(WORKSPACE, file);
    try {
      const found = fs.lstatSync(here, { throwIfNoEntry: false });
      // Without a filter, some versions of Node for Windows skip a folder with accents.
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
