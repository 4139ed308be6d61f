import path from 'node:path';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { SEE_LANGUAGE_PAGE } from '../../language/refusal.ts';
import type { Dependencies, ProgramFolder } from './program-folder.ts';
import { findGivenName } from './resolve-import.ts';

const PACKAGE_RULE =
  'A lab cannot import npm packages, or any Node module except node:assert. Use Env for the ' +
  `clock, the network and the disk. ${SEE_LANGUAGE_PAGE}`;

/** Matches a path, an alias, or the course's own package. */
const COURSE_IMPORT = /^([./#]|(partial-failure|labs)(\/|$))/;

/** @param up the relative path from the importing file to `labs/` */
function suggestImport(specifier: string, up: string, lower: Dependencies): string | undefined {
  const names = specifier.split(/[#/\\]/);
  if (names.includes('harness')) return "Import from '#harness' instead.";
  for (const [id, { given }] of Object.entries(lower)) {
    if (!names.includes(id) && !names.includes(given.folder)) continue;
    const file = findGivenName(path.basename(specifier), given) ?? 'index.ts';
    return file === 'index.ts'
      ? `Import from '#${id}' instead. If you wrote the code that you need, copy it into this lab.`
      : `Import from '${up}/${given.folder}/${file}' instead.`;
  }
  return undefined;
}

/**
 * Explains why an import was rejected, and what to write instead.
 * @param from the importing file's folder, which belongs to `owner`
 */
export function describeImportFix(
  specifier: string,
  from: string,
  owner: ProgramFolder | undefined,
  lower: Dependencies,
): string {
  if (!COURSE_IMPORT.test(specifier)) return PACKAGE_RULE;
  const { root = from, given } = owner ?? {};
  const up = toPosixPath(path.relative(from, path.dirname(root)));
  const suggestion = suggestImport(specifier, up, lower);
  if (suggestion !== undefined) return suggestion;
  const labImports = Object.keys(lower).map((lab) => ` and #${lab}`);
  const rule = `A lab can only import from its own folder${labImports.join('')}.`;
  if (!given || findGivenName(path.basename(specifier), given) === undefined) return rule;
  const supplied = given.files.filter((file) => file !== 'index.ts').map((file) => `./${file}`);
  return `${rule} The course supplies ${supplied.join(', ')} there.`;
}
