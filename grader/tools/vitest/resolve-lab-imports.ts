import path from 'node:path';
import type { Plugin } from 'vitest/config';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { locateImport } from '../../engine/parent/bundle/locate-import.ts';
import { ROOT } from '../../course/roots.ts';
import type { TestedProgram } from '../../labs/tested-program.ts';

/** Matches a file in a lab's folder. Vite uses forward slashes even on Windows. */
const LAB_FILE = /^.*(?<!\/grader)\/labs\/((lab\d)-[^/]+)((?:\/[^/]+)*)\/[^/]+$/;

/** Matches the end of `import { A, B } from '#lab4'`, unless one of the names is `start`. */
const ALIAS_IMPORT = /(\{(?![^}]*\bstart\b)[^{}]*\}\s*from\s*)['"]#(lab\d)['"]/g;

/** Matches `LAB_FILE`, as if the tested program were in its lab's folder. */
function matchLabFile(file: string, tested: TestedProgram | undefined): readonly string[] {
  const own = tested && `${toPosixPath(path.dirname(tested.entry))}/`;
  const inLabs =
    own && file.startsWith(own) ? `/labs/${tested.lab.folder}/${file.slice(own.length)}` : file;
  return LAB_FILE.exec(inLabs) ?? [];
}

/** A vitest plugin that gives a lab's imports the meaning that they have during grading. */
export const resolveLabImports = (tested?: TestedProgram): Plugin => ({
  name: 'lab-imports',
  // Vite calls this only if the file doesn't exist, for example because an earlier lab is absent.
  resolveId(specifier, importer = '') {
    const [, folder, , subfolder] = matchLabFile(importer, tested);
    const location = folder && locateImport(specifier, `${folder}${subfolder}`);
    if (!location) return undefined;
    return this.resolve(path.join(ROOT, 'labs', location.folder, location.name));
  },
  // A lab's own alias means its types.ts, because index.ts would be a circular import.
  transform(text, file) {
    const [, , lab, subfolder = ''] = matchLabFile(file, tested);
    if (lab === undefined) return undefined;
    const types = `'.${subfolder.replaceAll(/[^/]+/g, '..')}/types.ts'`;
    const redirect = (whole: string, start: string, id: string): string =>
      id === lab ? start + types : whole;
    return { code: text.replaceAll(ALIAS_IMPORT, redirect), map: null };
  },
});
