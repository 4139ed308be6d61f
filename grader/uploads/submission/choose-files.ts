/** Selects the files to grade: those that the assignment asks for, and everything they import. */
import path from 'node:path';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { listCandidates } from '../../util/find-file.ts';
import { locateImport } from '../../engine/parent/bundle/locate-import.ts';
import { decodeSource } from '../../util/plain-file.ts';
import { describeReplacedFiles } from '../../engine/parent/bundle/replaced-files.ts';
import { isOriginalText } from '../../course/skeletons.ts';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../../labs/index.ts';
import { findOriginalName } from './copy-names.ts';
import { formatLimit, quote, RefusedError, type Item } from './items.ts';
import {
  ENTRIES_PER_ARCHIVE,
  ENTRIES_PER_IMPORT,
  MAX_FILE_BYTES,
  MAX_FILES,
  MAX_LAB_BYTES,
} from './limits.ts';
import type { UploadBudget } from './upload-budget.ts';

/** The contents of a student's files for one lab, by path within the lab's folder. */
export type LabFiles = Readonly<Record<string, string>>;
/** The files of each submitted lab, by lab ID. */
export type FilesByLab = Readonly<Record<string, LabFiles>>;

export type ChosenFiles = {
  readonly files: LabFiles;
  /** Where each file was found in the submission. */
  readonly items: readonly Item[];
  readonly remarks: readonly string[];
};

/** Control characters, which terminals interpret, and characters that Windows bans in paths. */
const FORBIDDEN_CHARACTER = /[\p{Cc}<>:"|?*\\]/u;

/**
 * Matches quoted relative paths, since they may be imports. A false positive at most selects an
 * extra source file.
 */
const RELATIVE_PATH = /(?=(['"])(\.\.?(?:[\\/].{0,300}?)?)\1)/g;

/** Scanning this many bytes for imports takes about as long as examining one folder entry. */
const BYTES_PER_ENTRY = 200;

const isSource = (name: string): boolean => /\.(ts|[cm]?js)$/.test(name);

/** @throws RefusedError */
async function readSource(item: Item, budget: UploadBudget): Promise<string> {
  const { path: shown, kind, size } = item;
  if (kind === 'link')
    throw new RefusedError(`${quote(shown)} is a link. Only plain files are graded.`);
  if (kind !== 'file') throw new RefusedError(`${quote(shown)} is not a plain file.`);
  if (size > MAX_FILE_BYTES)
    throw new RefusedError(
      `${quote(shown)} has ${formatLimit(size)} bytes; ` +
        `the limit is ${formatLimit(MAX_FILE_BYTES)}.`,
    );
  budget.spend('searched', ENTRIES_PER_ARCHIVE + Math.floor(size / BYTES_PER_ENTRY));
  return decodeSource(await budget.read(item));
}

/** A folder's contents, indexed for resolving imports. */
type FolderIndex = {
  readonly exact: ReadonlyMap<string, readonly Item[]>;
  readonly renamed: ReadonlyMap<string, readonly Item[]>;
  readonly folders: ReadonlyMap<string, readonly Item[]>;
};

function groupItems(items: readonly Item[], findKey: (item: Item) => string): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = findKey(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return groups;
}

function indexFolder(items: readonly Item[]): FolderIndex {
  const files = items.filter(({ kind }) => kind !== 'folder');
  const others = items.filter(({ kind }) => kind !== 'file');
  return {
    exact: groupItems(files, ({ name }) => name),
    renamed: groupItems(files, ({ name }) => findOriginalName(name)),
    folders: groupItems(others, ({ name }) => name.toLowerCase()),
  };
}

type FoundFile = { readonly name: string; readonly items: readonly Item[] };

/** Finds files in a lab's folder, listing each subfolder at most once. */
class FileFinder {
  readonly #top: FolderIndex;
  readonly #budget: UploadBudget;
  readonly #indexes = new Map<Item, FolderIndex>();

  constructor(top: readonly Item[], budget: UploadBudget) {
    this.#top = indexFolder(top);
    this.#budget = budget;
  }

  /** Returns the index of the file's parent folder, if it exists. @throws RefusedError */
  #findParent(file: string): FolderIndex | undefined {
    let index = this.#top;
    for (const [i, name] of file.split('/').slice(0, -1).entries()) {
      // On Windows and macOS, an import works even if a folder's name has the wrong case.
      const matches = index.folders.get(name.toLowerCase()) ?? [];
      const folder =
        matches.find((item) => item.name === name) ?? matches.find(({ kind }) => kind === 'folder');
      if (!folder) return undefined;
      if (folder.kind === 'link')
        throw new RefusedError(`${quote(folder.path)} is a link. Only plain files are graded.`);
      this.#budget.assertDepth(folder, i + 1);
      const isFolder = folder.kind === 'folder';
      index = this.#indexes.get(folder) ?? indexFolder(isFolder ? this.#budget.list(folder) : []);
      this.#indexes.set(folder, index);
    }
    return index;
  }

  /** Finds the first name that exists, falling back to renamed copies such as `client (1).ts`. */
  find(names: readonly string[]): FoundFile | undefined {
    const places = names.map((name) => ({ name, parent: this.#findParent(name) }));
    for (const isExact of [true, false])
      for (const { name, parent } of places) {
        const base = path.posix.basename(name);
        const items = isExact ? parent?.exact.get(base) : parent?.renamed.get(base.toLowerCase());
        if (items) return { name, items };
      }
    return undefined;
  }
}

/** Lists the paths that each import could resolve to, in the order that the loader tries them. */
function listImports(lab: Lab, file: string, text: string, budget: UploadBudget): string[][] {
  const wanted = new Set<string>();
  for (const [, , one = ''] of text.matchAll(RELATIVE_PATH)) {
    if (!wanted.has(one)) budget.spend('searched', ENTRIES_PER_IMPORT);
    wanted.add(one);
  }
  return [...wanted].map((specifier) => {
    const location = locateImport(specifier, `${lab.folder}/${path.posix.dirname(file)}`);
    if (location?.folder !== lab.folder) return [];
    return listCandidates(location.name)
      .map((name) => toPosixPath(name).normalize())
      .filter((name) => isSource(name) && !lab.given.includes(name));
  });
}

/**
 * Reads a file that may have several copies.
 * @throws RefusedError if the copies differ, or the file isn't a regular file, exceeds a limit or
 *   has a forbidden character in its name
 */
async function readFound({ name, items }: FoundFile, budget: UploadBudget): Promise<string> {
  const texts = new Set<string>();
  for (const item of items) {
    texts.add(await readSource(item, budget));
    if (texts.size > 1)
      throw new RefusedError(
        `There are two files for ${name}: ${quote(items[0]?.path ?? '')} and ${quote(item.path)}.`,
      );
  }
  if (FORBIDDEN_CHARACTER.test(name))
    throw new RefusedError(`The name ${quote(name)} has characters that are not allowed.`);
  return [...texts].join('');
}

/** Warns about ignored duplicates such as `client (1).ts`, which may contain the real work. */
function describeCopies(lab: Lab, top: readonly Item[], used: ReadonlySet<Item>): string[] {
  const { written } = listLabFiles(lab);
  return top
    .filter((item) => written.includes(findOriginalName(item.name)) && !used.has(item))
    .slice(0, MAX_FILES)
    .map(
      ({ name, path: shown }) => `Graded ${findOriginalName(name)} and ignored ${quote(shown)}.`,
    );
}

/** Lists the given files that were changed. They aren't graded, so unreadable ones are ignored. */
async function listChangedGivenFiles(
  lab: Lab,
  top: readonly Item[],
  budget: UploadBudget,
): Promise<string[]> {
  const changed: string[] = [];
  for (const name of lab.given) {
    const item = top.find((other) => other.name === name);
    const text = item && (await readSource(item, budget).catch(() => undefined));
    if (text !== undefined && !isOriginalText(`labs/${lab.folder}/${name}`, text))
      changed.push(name);
  }
  return changed;
}

/**
 * @param top the contents of the lab's folder
 * @throws RefusedError
 */
export async function chooseFiles(
  lab: Lab,
  top: readonly Item[],
  budget: UploadBudget,
): Promise<ChosenFiles> {
  const finder = new FileFinder(top, budget);
  const files = new Map<string, string>();
  const [items, remarks]: [Item[], string[]] = [[], []];
  const wanted = listLabFiles(lab).written.map((name) => [name]);
  let bytes = 0;
  for (const names of wanted) {
    const found = finder.find(names);
    const [item] = found?.items ?? [];
    if (!found || !item || files.has(found.name)) continue;
    const text = await readFound(found, budget);
    files.set(found.name, text);
    items.push(...found.items);
    if (item.name !== path.posix.basename(found.name))
      remarks.push(`${quote(item.path)} was graded as ${found.name}.`);
    bytes += item.size;
    if (files.size > MAX_FILES)
      throw new RefusedError(`It has more than ${MAX_FILES} files to grade.`);
    if (bytes > MAX_LAB_BYTES)
      throw new RefusedError(`Its files have more than ${formatLimit(MAX_LAB_BYTES)} bytes.`);
    for (const imported of listImports(lab, found.name, text, budget)) wanted.push(imported);
  }
  const sorted = [...files].toSorted(([a], [b]) => (a < b ? -1 : 1));
  remarks.push(...describeCopies(lab, top, new Set(items)));
  remarks.push(...describeReplacedFiles(await listChangedGivenFiles(lab, top, budget)));
  return { files: Object.fromEntries(sorted), items, remarks };
}
