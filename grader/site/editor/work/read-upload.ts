/** Reads uploaded source files and zip files, including nested ones. */
import {
  BlobReader,
  configure,
  Uint8ArrayWriter,
  ZipReader,
  type FileEntry,
} from '@zip.js/zip.js/lib/zip-core-native.js';
import {
  MAX_ARCHIVE_BYTES,
  MAX_ARCHIVES,
  MAX_ENTRIES,
} from '../../../uploads/submission/limits.ts';
import type { EditorLab } from '../editor-data.ts';
import {
  chooseWork,
  isClutter,
  OpenError,
  type ChosenWork,
  type PackedFile,
} from './choose-work.ts';

configure({ useWebWorkers: false });

type Upload = Blob & { readonly name: string };

const OTHER_ARCHIVE = /\.(tgz|tar|gz|7z|rar|bz2|xz|zst)$/i;

/** @throws OpenError */
async function unpack(entry: FileEntry): Promise<Uint8Array<ArrayBuffer>> {
  if (entry.encrypted) throw new OpenError('The zip is encrypted. Remove its password.');
  try {
    return await entry.getData(new Uint8ArrayWriter(), { checkCrc32: true });
  } catch {
    throw new OpenError(`${entry.filename} is damaged or uses an unsupported zip format.`);
  }
}

/** @throws OpenError */
async function listEntries(zip: Blob): Promise<FileEntry[]> {
  const reader = new ZipReader(new BlobReader(zip), { strictness: 'tolerant' });
  const entries: FileEntry[] = [];
  let count = 0;
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (++count > MAX_ENTRIES) break;
      if (!entry.directory) entries.push(entry);
    }
  } catch {
    throw new OpenError('The file is damaged or is not a zip file.');
  }
  if (count > MAX_ENTRIES)
    throw new OpenError(`The zip file has more than ${MAX_ENTRIES.toLocaleString('en')} files.`);
  return entries;
}

/**
 * @param opened the number of zip files opened so far in this upload. It limits the recursion,
 * since a zip file can contain itself
 */
async function listZip(zip: Blob, top: string, opened: { count: number }): Promise<PackedFile[]> {
  if (++opened.count > MAX_ARCHIVES) throw new OpenError(`Found over ${MAX_ARCHIVES} zip files.`);
  const files: PackedFile[][] = [];
  for (const entry of await listEntries(zip)) {
    // Some Windows tools write paths with backslashes.
    const names = entry.filename.normalize().split(/[/\\]/);
    if (names.includes('..'))
      throw new OpenError(`The path ${entry.filename} points outside the zip file.`);
    const path = top + names.filter((name) => name !== '' && name !== '.').join('/');
    const { uncompressedSize: size } = entry;
    if (isClutter(path) || entry.symlink) continue;
    // Don't unpack zip files under grader/, which are the course's test fixtures.
    const isZip = /\.zip$/i.test(path) && !/(^|\/)grader\//.test(path) && size <= MAX_ARCHIVE_BYTES;
    if (isZip) files.push(await listZip(new Blob([await unpack(entry)]), `${path}/`, opened));
    else files.push([{ path, size, read: () => unpack(entry) }]);
  }
  return files.flat();
}

/** Lists the files in an upload. Detects zips by their magic bytes, or else by their extension. */
async function listUpload(upload: Upload, top: string): Promise<PackedFile[]> {
  const { name, size } = upload;
  const isZip = /^PK[^ -~]{2}/.test(await upload.slice(0, 4).text());
  if (!isZip && OTHER_ARCHIVE.test(name))
    throw new OpenError('Only zip archives are supported. Extract the .ts files and open those.');
  if (isZip || /\.zip$/i.test(name)) return listZip(upload, top, { count: 0 });
  return [{ path: name, size, read: async () => new Uint8Array(await upload.arrayBuffer()) }];
}

/**
 * @param labs the site's labs, with the open lab first
 * @returns the student's files, or an error message if the upload is rejected
 */
export async function readUpload(
  uploads: readonly Upload[],
  labs: readonly EditorLab[],
): Promise<ChosenWork | string> {
  try {
    const lists = uploads.map((one) => listUpload(one, uploads.length > 1 ? `${one.name}/` : ''));
    return await chooseWork((await Promise.all(lists)).flat(), labs);
  } catch (error) {
    if (error instanceof OpenError) return error.message;
    if (error instanceof DOMException) return 'The browser could not read the file.';
    throw error;
  }
}
