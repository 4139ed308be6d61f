import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../paths.ts';

/** As `package.json` has it. */
export const readCourseVersion = (): string =>
  (JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as { version: string })
    .version;

/**
 * Why a run can differ from a stored one although the program is the same.
 * @param saved the version that has stored it, if the file names one
 * @returns undefined if this version has stored it
 */
export function describeCourseChange(saved: string | undefined): string | undefined {
  const now = readCourseVersion();
  if (saved === now) return undefined;
  const then = saved === undefined ? 'an earlier version' : `version ${saved}`;
  return (
    `The course has changed: that was ${then}, and this is ${now}. ` +
    'So runs and scores can differ even if the code is the same; see CHANGELOG.md.'
  );
}
