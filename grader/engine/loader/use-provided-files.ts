import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { ROOT } from '../paths.ts';
import { findSuppliedFile } from './find-file.ts';
import { readPlainFile } from './plain-file.ts';
import type { ProgramFolder } from './program-folder.ts';

/** The course's text of each given file, by the place that it has in a program. */
const readProvidedTexts = ({ givenFolder, given }: ProgramFolder): [string, string][] =>
  (given?.files ?? []).map((file) => [
    path.join(givenFolder, file),
    fs.readFileSync(path.join(ROOT, 'labs', given?.folder ?? '', file), 'utf8'),
  ]);

/**
 * Puts the course's own given files in the place of those that programs have brought.
 * @param replaced is told which of them were others, by their paths from the first program
 */
export function useProvidedFiles(programs: readonly ProgramFolder[], replaced: string[]): Plugin {
  const texts = new Map(programs.flatMap(readProvidedTexts));
  const displayName = (file: string): string =>
    path.relative(programs[0]?.givenFolder ?? '', file).replaceAll(path.sep, '/');
  return {
    name: 'course-files',
    setup(hooks) {
      hooks.onResolve({ filter: /^\./ }, ({ path: wanted, kind, resolveDir }) => {
        const file = findSuppliedFile(path.resolve(resolveDir, wanted), (one) => texts.has(one));
        // It need not be there: what is given need not be handed in.
        return kind === 'import-statement' && file !== undefined ? { path: file } : undefined;
      });
      hooks.onLoad({ filter: /.*/ }, ({ path: file }) => {
        const contents = texts.get(file);
        if (contents === undefined) return undefined;
        const brought = fs.existsSync(file) ? readPlainFile(file).text : contents;
        if (brought === undefined || normalizeLineEnds(brought) !== normalizeLineEnds(contents))
          replaced.push(displayName(file));
        return { contents: freezeExports(contents, path.basename(file)), loader: 'ts' };
      });
    },
  };
}

/**
 * A given file that ends by freezing the functions and classes that it exports. Whoever imports
 * them can build on them, and not put other methods into them.
 */
const freezeExports = (text: string, name: string): string =>
  `${text}import * as $given from './${name}'; for (const one of Object.values($given)) ` +
  `if (typeof one === 'function') [one, one.prototype].forEach(Object.freeze);`;

/** Editors and git may give a file other ends of lines, and it is the same file. */
export const normalizeLineEnds = (text: string): string => text.replaceAll('\r\n', '\n');
