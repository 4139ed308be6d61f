import path from 'node:path';
import type { Plugin } from 'esbuild';
import { ROOT } from '../../../course/paths.ts';
import { findSuppliedFile } from '../../../util/find-file.ts';
import { isCourseFile, type Dependencies, type ProgramFolder } from './program-folder.ts';
import { resolveImport } from './resolve-import.ts';
import { readGivenFile } from '../../../course/skeletons.ts';
import { DISK } from '../../../util/source-files.ts';

/** Returns the path in the program and the original text of each given (course-provided) file. */
const readProvidedTexts = ({ givenFolder, given }: ProgramFolder): [string, string][] =>
  (given?.files ?? []).map((file) => [
    path.join(givenFolder, file),
    readGivenFile(`labs/${given?.folder}/${file}`),
  ]);

/** Maps the alias of each dependency that is one of the course's programs to its given entry. */
const listForwardedEntries = (lower: Dependencies): Map<string, string> =>
  new Map(
    Object.entries(lower)
      .filter(([, { entry }]) => isCourseFile(entry))
      .map(([id, { given }]) => [`#${id}`, path.join(ROOT, 'labs', given.folder, 'index.ts')]),
  );

/**
 * If a dependency is one of the course's programs, such as the reference, the given `index.ts` has
 * to export that program. The original would import the files that happen to be in `labs/`.
 */
const forwardEntries = (lower: Dependencies): [string, string][] =>
  [...listForwardedEntries(lower)].map(([alias, file]) => [
    file,
    `export * from './types.ts';\nimport { start } from '${alias}';\nexport { start };\n`,
  ]);

/** The references export `parts`, so a lab that imports it must work on any other program too. */
const EXPORT_PARTS = 'export const parts = { ...start };\n';

/** An esbuild plugin that replaces submitted copies of the provided files with the originals. */
export function useProvidedFiles(
  programs: readonly ProgramFolder[],
  lower: Dependencies = {},
  files = DISK,
): Plugin {
  const texts = new Map([...programs.flatMap(readProvidedTexts), ...forwardEntries(lower)]);
  for (const { givenFolder } of programs.slice(1)) {
    const entry = path.join(givenFolder, 'index.ts');
    if (texts.has(entry)) texts.set(entry, texts.get(entry) + EXPORT_PARTS);
  }
  const forwarded = listForwardedEntries(lower);
  return {
    name: 'course-files',
    setup(hooks) {
      hooks.onResolve({ filter: /.*/ }, ({ path: specifier, kind, resolveDir, importer }) => {
        if (kind !== 'import-statement') return undefined;
        // The course's own programs need the constants too, which not every dependency exports.
        const entry = forwarded.get(specifier);
        if (entry !== undefined && entry !== importer) return { path: entry };
        const target = resolveImport(specifier, resolveDir, programs);
        const file = target && findSuppliedFile(target, (name) => texts.has(name), files);
        // Students don't have to submit the provided files, so this file may not exist.
        return file ? { path: file } : undefined;
      });
      hooks.onLoad({ filter: /.*/ }, ({ path: file }) => {
        const contents = texts.get(file);
        if (contents === undefined) return undefined;
        return { contents: freezeExports(contents, path.basename(file)), loader: 'ts' };
      });
    },
  };
}

/** Appends code that freezes exported functions and classes, so submissions can't patch them. */
const freezeExports = (text: string, name: string): string =>
  `${text}import * as $given from './${name}'; for (const one of Object.values($given)) ` +
  `if (typeof one === 'function') [one, one.prototype].forEach(Object.freeze);`;
