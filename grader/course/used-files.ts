/**
 * Finds the files that code imports or reads. It searches the code's strings, because a bundler
 * would miss a file that is read with `node:fs`. A name that is entirely computed isn't found.
 */
import fs from 'node:fs';
import path from 'node:path';
import { STRING_OR_COMMENT } from '../util/string-or-comment.ts';
import { toPosixPath } from '../util/to-posix-path.ts';
import { ROOT } from './paths.ts';
import { listWrittenNames } from '../util/list-folder.mjs';
import { isCode } from './locate-file.ts';

const TOOL_FOLDER = /^(grader\/(?!labs\/|tests\/)[^/]+|labs\/harness)\//;

/** Whether a file is part of the grader or the simulator, as opposed to a lab. */
export const isToolCode = (file: string): boolean =>
  TOOL_FOLDER.test(file) && (isCode(file) || file.endsWith('.css'));

const LAB_FOLDER = /^(?:grader\/labs|labs|solutions)\/(lab\d[^/]*)\//;
const FILE_SYSTEM = /^(node:)?fs(\/promises)?$/;
const IMPORT_PATH = /^(\.\.?\/|#)/;
const EXTENSION = /\.[a-z]\w*$/i;
const COMPUTED = /\$\{[^}]*\}/g;
/** What an import may leave out. */
const ENDINGS = ['', '.ts', '.js', '.json', '/index.ts', '/index.js'];

function readStats(file: string): fs.Stats | undefined {
  try {
    return fs.statSync(path.join(ROOT, file), { throwIfNoEntry: false });
  } catch {
    // Most strings aren't paths, and some aren't even valid ones.
    return undefined;
  }
}

const isFile = (file: string): boolean => readStats(file)?.isFile() ?? false;

function listFilesIn(folder: string): string[] {
  if (!readStats(folder)?.isDirectory()) return [];
  return listWrittenNames(path.join(ROOT, folder), { recursive: true })
    .map((name) => path.posix.join(folder, toPosixPath(name)))
    .filter((file) => !/\/(\.|node_modules\/)/.test(file) && isFile(file));
}

/** Lists a program's strings, with a `*` for each computed part of a template. */
const listStrings = (code: string): string[] =>
  [...code.matchAll(STRING_OR_COMMENT)].flatMap(([text, quote]) =>
    quote ? text.slice(1, -1).replaceAll(COMPUTED, '*') : [],
  );

/** Removes the imports that can't affect a run. */
export const removeTypeImports = (code: string): string =>
  code.replaceAll(/^\s*(import|export) type [^'";]*\bfrom\s*['"].*?['"]/gm, '');

/** Whether code imports `node:fs`. */
export const readsFiles = (code: string): boolean =>
  listStrings(code).some((text) => FILE_SYSTEM.test(text));

/** Returns the name of the lab's folder that a file is in, such as `lab1-rpc`. */
export const findLabFolder = (file: string): string | undefined => LAB_FOLDER.exec(file)?.[1];

/** Lists the files in a lab's three folders. */
export const listFilesOfLab = (folder: string): string[] =>
  ['grader/labs', 'labs', 'solutions'].flatMap((top) => listFilesIn(`${top}/${folder}`));

/** Reads the course's `#` imports, such as `#kit`, with their targets. */
export function readAliases(): Readonly<Record<string, unknown>> {
  const manifest = fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8');
  return (JSON.parse(manifest.replace(/^\uFEFF/, '')) as { imports: Record<string, unknown> })
    .imports;
}

/** Lists the files that match a path with `*`, or the data files in a folder. */
function expand(pattern: string, from: string): string[] {
  const [start = '', ...rest] = pattern.split('*');
  const folder = path.posix.join(rest.length > 0 ? path.posix.dirname(`${start}x`) : start, '/');
  // A string such as `${a}-${b}` or '..' would match everything around the code.
  const isNearby = from.startsWith(folder) || folder.split('/').length <= 2;
  if (isNearby && (rest.length === 0 || !EXTENSION.test(pattern))) return [];
  if (rest.length === 0) return listFilesIn(folder).filter((file) => !isCode(file));
  const parts = [start, ...rest].map((part) => part.replaceAll(/\W/g, '\\$&'));
  const matcher = new RegExp(`^${parts.join('[^/]*')}$`);
  return folder === './' ? [] : listFilesIn(folder).filter((file) => matcher.test(file));
}

class UseFinder {
  readonly #aliases = Object.entries(readAliases());
  /** Hundreds of files import the same few, so remember which paths are files. */
  readonly #known = new Map<string, boolean>();
  readonly #labData = new Map<string, string[]>();

  /** Lists the files that `code` uses directly. `from` is its path in the course. */
  listUses(from: string, code: string): string[] {
    const strings = [...new Set(listStrings(code))];
    // The tools name many files that they don't need in order to run, such as `grades.csv`.
    const isTool = isToolCode(from);
    const isReader = !isTool && strings.some((text) => FILE_SYSTEM.test(text));
    return strings.flatMap((text) => {
      const isImport = IMPORT_PATH.test(text);
      if (!isImport && !isReader) return this.#findInLab(text, from);
      const paths = this.#locate(text, from);
      const names = paths.flatMap((file) =>
        isImport ? [...ENDINGS.map((end) => file + end), file.replace(/js$/, 'ts')] : file,
      );
      const exact = names.find((file) => this.#isFile(file));
      if (exact || isTool) return exact ?? [];
      return [...paths.flatMap((file) => expand(file, from)), ...this.#findInLab(text, from)];
    });
  }

  #isFile(file: string): boolean {
    if (!this.#known.has(file)) this.#known.set(file, isFile(file));
    return this.#known.get(file) === true;
  }

  /** Lists the paths in the course that a string can mean. */
  #locate(text: string, from: string): string[] {
    if (text.startsWith('#'))
      return this.#aliases.flatMap(([alias, target]) => {
        const prefix = alias.replace(/\*$/, '');
        const isMatch = prefix === alias ? text === alias : text.startsWith(prefix);
        const rest = text.slice(prefix.length);
        return isMatch ? path.posix.normalize(String(target).replace('*', () => rest)) : [];
      });
    const isFromRoot = /^(grader|labs|solutions|notes|docs)\/./.test(text);
    const folders = [path.posix.dirname(from), ...(isFromRoot ? ['.'] : [])];
    return folders
      .map((folder) => path.posix.join(folder, text))
      .filter((file) => !/^\.\.(\/|$)/.test(file));
  }

  /** Finds a lab's data file by its name alone, since other code may supply the folder. */
  #findInLab(name: string, from: string): string[] {
    const lab = findLabFolder(from);
    if (!lab || !EXTENSION.test(name) || isCode(name)) return [];
    const data = this.#labData.get(lab) ?? listFilesOfLab(lab);
    this.#labData.set(lab, data);
    return data.filter((file) => file.endsWith(`/${name}`));
  }
}

/**
 * Finds the files that some code uses, directly or through the files that are found.
 * @param code the text of each file to start from, by its path in the course
 * @param isWanted whether to include a file, and search it in turn
 */
export function findUsedFiles(
  code: Iterable<readonly [file: string, text: string]>,
  isWanted: (file: string, user: string) => boolean,
): Set<string> {
  const finder = new UseFinder();
  const texts = new Map(code);
  const used = new Set<string>();
  // Iteration also visits the files that are added along the way.
  for (const [user, text] of texts)
    for (const file of finder.listUses(user, text)) {
      if (texts.has(file) || used.has(file) || !isWanted(file, user)) continue;
      used.add(file);
      if (isCode(file)) texts.set(file, fs.readFileSync(path.join(ROOT, file), 'utf8'));
    }
  return used;
}
