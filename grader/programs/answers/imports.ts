/** Follows and rewrites the relative imports among a lab's files, which need not compile. */
import type { ProgramFiles } from './answers.ts';

const NAME_LIST = /(?:\btype\s*)?\{[^{}]*\}\s*/.source;
const KEYWORD = /\b(?:from|import)\s*['"]/.source;
const RELATIVE_PATH = /(\.\.?\/[^'"\n]*?)(?=(?:\.[jt]s)?['"])/.source;
/** Captures an import up to its path, and then the path without its extension. */
const IMPORT = new RegExp(`((?:${NAME_LIST})?${KEYWORD})${RELATIVE_PATH}`, 'g');

const toStem = (file: string): string => file.replace(/\.[jt]s$/, '');

/** The editor runs this too, so it can't use `node:path`. */
function resolveStem(importer: string, specifier: string): string {
  const names = importer.split('/').slice(0, -1);
  for (const name of specifier.split('/')) {
    if (name === '..' && (names.at(-1) ?? '..') !== '..') names.pop();
    else if (name !== '.' && name !== '') names.push(name);
  }
  return names.join('/');
}

/** `names` are the values that are imported by name. */
export type Import = { readonly file: string; readonly names: readonly string[] };

function listValueNames(clause: string): string[] {
  const [, list = ''] = /^\{([^]*)\}/.exec(clause.replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '')) ?? [];
  return list.split(',').flatMap((item) => /^\s*(?!type\s)([\w$]+)/.exec(item)?.[1] ?? []);
}

export const listImports = (files: ProgramFiles, importer: string): Import[] =>
  [...(files.get(importer) ?? '').matchAll(IMPORT)].flatMap(([, clause = '', specifier = '']) => {
    const stem = resolveStem(importer, specifier);
    const file = [stem, `${stem}.ts`, `${stem}.js`, `${stem}/index.ts`].find((name) =>
      files.has(name),
    );
    return file === undefined ? [] : { file, names: listValueNames(clause) };
  });

export const exportsName = (text: string, name: string): boolean =>
  [...text.matchAll(/^\s*export\b([^;=(]*)/gm)].some(
    ([, head = '']) => /^\s*\*/.test(head) || head.split(/[^\w$]+/).includes(name),
  );

/** Returns the roots that exist, and every file that they import, directly or indirectly. */
export function findImportedFiles(files: ProgramFiles, roots: Iterable<string>): Set<string> {
  const used = new Set([...roots].filter((root) => files.has(root)));
  for (const importer of used) for (const { file } of listImports(files, importer)) used.add(file);
  return used;
}

/** Turns `paxos.ts` into `paxos-2.ts`. The first file of a name has no number. */
export const addNumber = (file: string, number: number): string =>
  number === 1 ? file : file.replace(/(?=\.\w+$)/, `-${number}`);

/** The inverse of `addNumber`. */
export const removeNumber = (file: string): string => file.replace(/-\d+(?=(\.\w+)?$)/, '');

export const removeImportNumbers = (text: string): string =>
  text.replaceAll(
    IMPORT,
    (_, clause: string, specifier: string) => clause + removeNumber(specifier),
  );

/** Makes the `text` of `importer` import `to` instead of `from`, which is in the same folder. */
export const redirectImports = (text: string, importer: string, from: string, to: string): string =>
  text.replaceAll(IMPORT, (whole, clause: string, specifier: string) =>
    resolveStem(importer, specifier) === toStem(from)
      ? clause + specifier.replace(/[^/]*$/, () => toStem(to).replace(/.*\//, ''))
      : whole,
  );
