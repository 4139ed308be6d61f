import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { ROOT } from '../paths.ts';
import { findSuppliedFile, isInside } from './find-file.ts';
import { normalizeLineEnds, readPlainFile } from './plain-file.ts';
import { findOwner, type ProgramFolder } from './program-folder.ts';
import { isOriginalText } from './skeletons.ts';

/** Returns the path in the program and the original text of each given (course-provided) file. */
const readProvidedTexts = ({ givenFolder, given }: ProgramFolder): [string, string][] =>
  (given?.files ?? []).map((file) => [
    path.join(givenFolder, file),
    fs.readFileSync(path.join(ROOT, 'labs', given?.folder ?? '', file), 'utf8'),
  ]);

/**
 * Resolves an import path. An import of a provided file, such as `../../labs/lab1-rpc/types.ts`,
 * has to work even if the submitted lab folder was moved or renamed.
 */
function resolveImport(
  specifier: string,
  from: string,
  programs: readonly ProgramFolder[],
): string {
  const target = path.resolve(from, specifier);
  const { root, given, givenFolder } = findOwner(from, programs) ?? {};
  if (!given || root === undefined || root !== givenFolder) return target;
  const labDir = path.join(ROOT, 'labs', given.folder);
  const inLab = path.resolve(labDir, path.relative(root, from), specifier);
  return isInside(inLab, labDir) ? path.join(root, path.relative(labDir, inLab)) : target;
}

/**
 * An esbuild plugin that replaces submitted copies of the provided files with the originals.
 * @param replaced receives the paths of modified copies, relative to the first program
 */
export function useProvidedFiles(programs: readonly ProgramFolder[], replaced: string[]): Plugin {
  const texts = new Map(programs.flatMap(readProvidedTexts));
  const displayName = (file: string): string =>
    path.relative(programs[0]?.givenFolder ?? '', file).replaceAll(path.sep, '/');
  return {
    name: 'course-files',
    setup(hooks) {
      hooks.onResolve({ filter: /^\./ }, ({ path: specifier, kind, resolveDir }) => {
        const target = resolveImport(specifier, resolveDir, programs);
        const file = findSuppliedFile(target, (name) => texts.has(name));
        // Students don't have to submit the provided files, so this file may not exist.
        return kind === 'import-statement' && file !== undefined ? { path: file } : undefined;
      });
      hooks.onLoad({ filter: /.*/ }, ({ path: file }) => {
        const contents = texts.get(file);
        if (contents === undefined) return undefined;
        const submitted = fs.existsSync(file) ? readPlainFile(file).text : contents;
        const lab = programs.find(({ givenFolder }) => givenFolder === path.dirname(file))?.given;
        const isUntouched =
          (submitted !== undefined &&
            normalizeLineEnds(submitted) === normalizeLineEnds(contents)) ||
          isOriginalText(`labs/${lab?.folder}/${path.basename(file)}`, submitted);
        if (!isUntouched) replaced.push(displayName(file));
        return { contents: freezeExports(contents, path.basename(file)), loader: 'ts' };
      });
    },
  };
}

/** Appends code that freezes exported functions and classes, so submissions can't patch them. */
const freezeExports = (text: string, name: string): string =>
  `${text}import * as $given from './${name}'; for (const one of Object.values($given)) ` +
  `if (typeof one === 'function') [one, one.prototype].forEach(Object.freeze);`;
