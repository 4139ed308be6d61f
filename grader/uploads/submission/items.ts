/** A common interface for files and folders, whether they are on disk or in an archive. */
import fs from 'node:fs';
import path from 'node:path';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { rejectIfStuck } from '../../util/reject-if-stuck.ts';

export type Item = {
  readonly name: string;
  /** Relative to the input path, with forward slashes. Archives are treated as folders. */
  readonly path: string;
  readonly kind: 'file' | 'folder' | 'link' | 'other';
  readonly size: number;
  /** The compressed size in a zip. In a crafted archive, it can be much larger than `size`. */
  readonly packedSize?: number;
  /** The modification time in ms, or 0 if unknown. Used only for ordering. */
  readonly modified: number;
  /** The path on disk, unless the item is inside an archive. */
  readonly file?: string;
  /** Reads the whole file. The caller must check `size` first. */
  readonly read: () => Promise<Buffer>;
  /** Lists a folder, sorted by name. `onCount` gets the entry count, and can throw to abort. */
  readonly list: (onCount?: (count: number) => void) => readonly Item[];
};

/** A file or submission was rejected. The message is shown to the instructor. */
export class RefusedError extends Error {}

export const quote = (name: string): string => `"${escapeControlChars(name.slice(0, 200))}"`;

export const formatLimit = (limit: number): string => limit.toLocaleString('en');

/** Converts any error from reading an item into a message for the instructor. */
export function describeProblem(error: unknown, item: Pick<Item, 'path'>): string {
  if (error instanceof RefusedError) return error.message;
  // Report unexpected errors too, so that a bug in our code affects only this submission.
  const { code = String(error) } = error as NodeJS.ErrnoException;
  return `${quote(item.path)} cannot be read: ${code}.`;
}

/** Turns a library's hang into a refusal, so that it affects only this submission. */
export const refuseIfStuck = <T>(reading: Promise<T>, shown: string): Promise<T> =>
  rejectIfStuck(reading, () => new RefusedError(`Reading ${quote(shown)} never finished.`));

/** Whether a file is hidden, or was left by an operating system, editor or package manager. */
export const isClutter = (name: string): boolean =>
  /^(\..*|node_modules|__MACOSX|thumbs\.db|desktop\.ini)$/is.test(name);

/** Matches archive extensions, even with a copy number inserted, as in `ada.tar-1.gz`. */
export const ARCHIVE_EXTENSION = /\.(zip|tgz|tar|tar[-_ ()\d]*\.gz|7z|rar|tar\.(bz2|xz|zst))$/i;

const joinPath = (folder: string, name: string): string => (folder ? `${folder}/${name}` : name);

const byName = (a: Item, b: Item): number => Number(a.name > b.name) - Number(a.name < b.name);

function findKind(stats: fs.Stats): Item['kind'] {
  if (stats.isSymbolicLink()) return 'link';
  if (stats.isDirectory()) return 'folder';
  return stats.isFile() ? 'file' : 'other';
}

// Windows has no O_NOFOLLOW or O_NONBLOCK, so on Windows we rely on `lstat` to detect symlinks.
const { O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0 } = fs.constants;

/** Reads at most `size` bytes, in case the file was replaced after its size was checked. */
function readFile(file: Buffer, size: number): Buffer {
  const opened = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  try {
    const bytes = Buffer.alloc(size);
    return bytes.subarray(0, fs.readSync(opened, bytes));
  } finally {
    fs.closeSync(opened);
  }
}

/**
 * Creates an item for a file or folder on disk. Symlinks are never followed.
 * @param place the path, as a buffer if it might not be valid UTF-8
 */
export function openOnDisk(place: string | Buffer, shown: string): Item {
  const bytes = Buffer.from(place);
  const file = place.toString();
  const stats = fs.lstatSync(bytes);
  const { size, mtimeMs: modified } = stats;
  const openInner = (name: Buffer): Item =>
    openOnDisk(
      Buffer.concat([bytes, Buffer.from(path.sep), name]),
      joinPath(shown, name.toString().normalize()),
    );
  const list: Item['list'] = (onCount) => {
    const names = fs.readdirSync(bytes, 'buffer');
    onCount?.(names.length);
    return names.map(openInner).toSorted(byName);
  };
  const read = async (): Promise<Buffer> => readFile(bytes, size);
  const name = path.basename(file).normalize();
  return { name, path: shown, kind: findKind(stats), size, modified, file, read, list };
}

/** A file or folder in an archive's listing. */
export type ArchiveEntry = Pick<
  Item,
  'path' | 'kind' | 'size' | 'packedSize' | 'modified' | 'read'
>;

/** An archive entry, with its path relative to the folder being listed. */
type EntryWithin = { readonly entry: ArchiveEntry; readonly rest: string };

const listNothing = (): Item[] => [];

function createFileItem(name: string, outer: string, entry: ArchiveEntry): Item {
  const { kind, size, packedSize = 0, modified, read } = entry;
  const place = joinPath(outer, name);
  return { name, path: place, kind, size, packedSize, modified, read, list: listNothing };
}

/** Creates a folder whose contents, `inner`, aren't arranged until the folder is listed. */
function createFolderItem(
  name: string,
  outer: string,
  { modified, read }: ArchiveEntry,
  inner: readonly EntryWithin[],
): Item {
  const place = joinPath(outer, name);
  const list: Item['list'] = (onCount) => {
    const items = arrangeLevel(inner, place);
    onCount?.(items.length);
    return items;
  };
  return { name, path: place, kind: 'folder', size: 0, modified, read, list };
}

/** Builds the tree lazily, one level at a time, because a 64 KB path can nest 32,000 folders. */
function arrangeLevel(entries: readonly EntryWithin[], outer: string): Item[] {
  const items: Item[] = [];
  const folders = new Map<string, EntryWithin[]>();
  for (const { entry, rest } of entries) {
    const slash = rest.indexOf('/');
    const isNested = slash >= 0;
    const name = isNested ? rest.slice(0, slash) : rest;
    if (!isNested && entry.kind !== 'folder') {
      items.push(createFileItem(name, outer, entry));
      continue;
    }

    let inner = folders.get(name);
    if (!inner) {
      inner = [];
      folders.set(name, inner);
      items.push(createFolderItem(name, outer, entry, inner));
    }
    if (isNested) inner.push({ entry, rest: rest.slice(slash + 1) });
  }
  return items.toSorted(byName);
}

/** Matches absolute paths and `..` segments. Some Windows programs use backslashes in archives. */
const ESCAPES_ROOT = /^([a-z]:)?[/\\]|(^|[/\\])\.\.([/\\]|$)/i;
/** `zip -r lab4.zip . ../lab3-raft` stores this prefix. Like tar and unzip, we drop it. */
const PARENT_PREFIX = /^(?:\.\.?(?:[/\\]+|$))+/;
const NEEDS_CLEANING = /\\|\/\/|\/$|(^|\/)\.(\/|$)/;

const cleanPath = (written: string): string =>
  written
    .split(/[/\\]/)
    .filter((name) => name !== '' && name !== '.')
    .join('/');

/** Turns an archive's flat listing into a folder tree. @throws RefusedError */
export function arrangeEntries(entries: readonly ArchiveEntry[], archive: string): Item[] {
  const within: EntryWithin[] = [];
  for (const entry of entries) {
    const written = entry.path.normalize().replace(PARENT_PREFIX, '');
    const rest = NEEDS_CLEANING.test(written) ? cleanPath(written) : written;
    if (rest === '') continue;
    if (ESCAPES_ROOT.test(written))
      throw new RefusedError(`The path ${quote(entry.path)} leads out of the submission.`);
    within.push({ entry, rest });
  }
  return arrangeLevel(within, archive);
}
