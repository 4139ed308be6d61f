/** Combines local edits to a page or a manifest with the course's changes to the same file. */
import fs from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { normalizeLineEnds } from '../../../util/normalize-line-ends.ts';
import { CHECKSUMS_FILE } from '../../../engine/parent/submission/provided-files.ts';
import type { CourseChange } from './course-update.ts';
import type { Repository } from './repository.ts';

/** Adding a lab changes both `package.json` and the checksums. Code is never merged. */
const isMergeable = ({ file, kind }: CourseChange): boolean =>
  kind !== 'skeleton' &&
  kind !== 'given' &&
  (file.endsWith('.md') || file === 'package.json' || file === CHECKSUMS_FILE);

/** Lists the fields of a package.json that must match the lock file, unless it's invalid. */
function listPackageFields(manifest: Buffer): unknown[] | undefined {
  try {
    const fields = JSON.parse(new TextDecoder().decode(manifest)) as object;
    return Object.entries(fields).filter(([name]) => /dependencies$|^overrides$/i.test(name));
  } catch {
    return undefined;
  }
}

/** Returns the three-way merge of `edited` and a change, or undefined if they can't be merged. */
export function mergeEdits(
  repository: Repository,
  change: CourseChange,
  edited: Buffer,
  tempFolder: string,
): Buffer | undefined {
  const { file, before, after } = change;
  if (!isMergeable(change) || !before || !after) return undefined;
  // Latin-1 preserves the bytes, whatever their encoding.
  const sides = [edited, before, after].map((content, index) => {
    const side = path.join(tempFolder, `side-${index}`);
    fs.writeFileSync(side, normalizeLineEnds(content.toString('latin1')), 'latin1');
    return side;
  });
  const { status, stdout } = repository.start(['merge-file', '--stdout', ...sides]);
  if (status !== 0) return undefined;
  // An update replaces the lock file, so a different list of packages couldn't be installed.
  if (
    file === 'package.json' &&
    !isDeepStrictEqual(listPackageFields(stdout), listPackageFields(after))
  )
    return undefined;
  if (!edited.includes('\r\n')) return stdout;
  return Buffer.from(stdout.toString('latin1').replaceAll('\n', '\r\n'), 'latin1');
}
