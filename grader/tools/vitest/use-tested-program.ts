import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vitest/config';
import { findSuppliedFile } from '../../util/find-file.ts';
import { findSkeleton } from '../../course/skeletons.ts';
import { displayPath, labFolder, ROOT } from '../../course/paths.ts';
import type { TestedProgram } from '../../labs/tested-program.ts';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';

/** A module ID suffix that loads the skeleton in place of a file that the program lacks. */
const SKELETON = '?skeleton';

/**
 * Open tests import the student's files from the lab folder. This plugin redirects those imports to
 * a different program, falling back to the skeleton for any missing file.
 */
export function useTestedProgram({ lab, entry }: TestedProgram): Plugin {
  const own = path.dirname(entry);
  const { files: given, written } = listLabFiles(lab);
  const isFileIn = (folder: string, names: readonly string[], file: string): boolean =>
    path.dirname(file) === folder && names.includes(path.basename(file));
  return {
    name: 'tested-program',
    enforce: 'pre',
    resolveId(wanted, importer = '') {
      // Vite uses forward slashes even on Windows.
      const isOwn = path.normalize(path.dirname(importer)) === own;
      // Resolve `#` aliases against the course, even if the program is outside it.
      if (isOwn && wanted.startsWith('#')) return this.resolve(wanted, path.join(ROOT, 'any.ts'));
      if (!wanted.startsWith('.')) return undefined;
      const meant = path.resolve(path.dirname(importer), wanted);
      const file =
        findSuppliedFile(meant, (one) => isFileIn(own, [...given, ...written], one)) ?? meant;
      const name = path.basename(file);
      const ofLab = path.join(labFolder(lab), name);
      if (isFileIn(own, given, file)) return ofLab;
      if (![own, labFolder(lab)].some((folder) => isFileIn(folder, written, file)))
        return undefined;
      const replacement = path.join(own, name);
      return fs.existsSync(replacement) ? replacement : ofLab + SKELETON;
    },
    load(id) {
      if (!id.endsWith(SKELETON)) return undefined;
      return findSkeleton(displayPath(id.slice(0, -SKELETON.length)));
    },
  };
}
