import { listZip } from './read-zip.ts';
import {
  ARCHIVE_EXTENSION,
  arrangeEntries,
  formatLimit,
  quote,
  RefusedError,
  refuseIfStuck,
  type ArchiveEntry,
  type Item,
} from './items.ts';
import { ENTRIES_PER_ARCHIVE, MAX_ARCHIVE_BYTES, MAX_DEPTH } from './limits.ts';
import { isGzip, listTar } from './read-tar.ts';
import type { UploadBudget } from './upload-budget.ts';

export const isArchive = ({ kind, name }: Item): boolean =>
  kind === 'file' && ARCHIVE_EXTENSION.test(name);

export const stripArchiveExtension = (name: string): string => name.replace(ARCHIVE_EXTENSION, '');

/** The magic bytes of unsupported formats, so that the error message can name the format. */
const OTHER_FORMATS = {
  Rar: 'rar',
  '7z\u00BC': '7z',
  BZh: 'bz2',
  '\u00FD7z': 'xz',
  '(\u00B5/': 'zst',
};

/**
 * Counts the folders that appear in file paths but have no archive entry of their own. This
 * overcounts if a folder's files aren't listed consecutively.
 */
function countUnlistedFolders(entries: readonly ArchiveEntry[]): number {
  let count = 0;
  let last = '';
  for (const { path } of entries) {
    let at = 0;
    while (at < path.length && path[at] === last[at]) at++;
    // Deeper folders are never searched, so don't count them.
    for (let depth = 0; depth <= MAX_DEPTH; depth++, count++) {
      at = path.indexOf('/', at) + 1;
      if (at === 0 || at === path.length) break;
    }
    last = path;
  }
  return count;
}

/** Detects the format from the bytes, or else from the name. @throws RefusedError */
function detectFormat(bytes: Buffer, name: string, shown: string): 'tar' | 'zip' {
  if (bytes.toString('latin1', 257, 262) === 'ustar') return 'tar';
  const begin = bytes.toString('latin1', 0, 3);
  if (begin.startsWith('PK')) return 'zip';

  const [, format] = Object.entries(OTHER_FORMATS).find(([mark]) => mark === begin) ?? [];
  if (format !== undefined || /\.(7z|rar)$/i.test(name))
    throw new RefusedError(
      `${quote(shown)} is a ${format ?? name.split('.').at(-1)} archive. ` +
        'Only zip and tar.gz are supported, so unpack it first.',
    );
  if (isGzip(bytes)) return 'tar';
  return /\.zip$/i.test(name) ? 'zip' : 'tar';
}

/** Lists an archive's contents, detecting the format from its bytes. @throws RefusedError */
export async function openArchive(item: Item, budget: UploadBudget): Promise<Item[]> {
  const { name, path, size } = item;
  const shown = path || name;
  if (size > MAX_ARCHIVE_BYTES)
    throw new RefusedError(
      `${quote(shown)} has ${formatLimit(size)} bytes; ` +
        `the limit is ${formatLimit(MAX_ARCHIVE_BYTES)}.`,
    );
  budget.spend('listed', ENTRIES_PER_ARCHIVE);
  const bytes = await budget.read(item);
  const list = detectFormat(bytes, name, shown) === 'tar' ? listTar : listZip;
  const entries = await refuseIfStuck(list(bytes, shown, budget), shown);
  budget.spend('listed', countUnlistedFolders(entries));
  return arrangeEntries(entries, path);
}
