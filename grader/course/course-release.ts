import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from './paths.ts';

export const readCourseVersion = (): string =>
  (JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as { version: string })
    .version;

/**
 * Returns a warning that results may differ, or undefined if the course version is unchanged.
 * @param saved the version that wrote the stored file, if known
 */
export function describeCourseChange(saved: string | undefined): string | undefined {
  const current = readCourseVersion();
  if (saved === current) return undefined;
  const previous = saved === undefined ? 'an earlier version' : `version ${saved}`;
  return (
    `The course has changed: that was ${previous}, and this is ${current}. ` +
    'Runs and scores can differ even if the code is the same; see CHANGELOG.md.'
  );
}
