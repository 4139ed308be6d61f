import { gunzip, isGzip } from './gunzip.ts';
import { ARCHIVE_EXTENSION, isClutter, quote, RefusedError, type ArchiveEntry } from './items.ts';
import { MAX_ARCHIVE_BYTES, MAX_FILE_BYTES } from './limits.ts';
import { TarParser, type TarHeader } from './tar-parser.ts';
import type { UploadBudget } from './upload-budget.ts';

const HARD_LINK = '1';
const KINDS: Readonly<Record<string, ArchiveEntry['kind']>> = {
  0: 'file',
  [HARD_LINK]: 'link',
  2: 'link',
  5: 'folder',
};

/** Whether to keep a file in memory. Skips oversized files, `node_modules`, `.git` and the like. */
function isNeeded({ name, size }: TarHeader): boolean {
  // Gradescope's metadata file is YAML, and can be large.
  const mayBeLarge = ARCHIVE_EXTENSION.test(name) || name.endsWith('.yml');
  if (size > (mayBeLarge ? MAX_ARCHIVE_BYTES : MAX_FILE_BYTES)) return false;
  return !name.split('/', 100).some((one) => one !== '.' && isClutter(one));
}

/** Parsing one extended header field takes about as long as unpacking this many bytes. */
const BYTES_PER_FIELD = 256;

const readNothing = async (): Promise<Buffer> => Buffer.alloc(0);

const createReader = (path: string, content: Buffer | undefined) => async (): Promise<Buffer> => {
  if (content) return content;
  throw new RefusedError(`${quote(path)} is hidden or too large, so it was not unpacked.`);
};

/** Lists a tar or a tar.gz, and keeps in memory the files that may be read. @throws RefusedError */
export async function listTar(
  bytes: Buffer,
  shown: string,
  budget: UploadBudget,
): Promise<ArchiveEntry[]> {
  const entries: ArchiveEntry[] = [];
  const files = new Map<string, ArchiveEntry>();
  /** Charge for each file's declared size up front, to reject huge files before unpacking them. */
  let [paid, unpacked, announced] = [isGzip(bytes) ? 0 : bytes.length, 0, 0];
  const pay = (): void => {
    const due = Math.max(paid, unpacked, announced);
    budget.spend('bytes', due - paid);
    paid = due;
  };
  const addFile = (header: TarHeader): Buffer | undefined => {
    const { name: path, type, size, modified, target } = header;
    budget.spend('listed', 1);
    budget.spendOnHeader(path.length);
    announced += size;
    pay();
    // If a file is added twice, tar stores the second copy as a hard link to the same path.
    const original = type === HARD_LINK ? files.get(target) : undefined;
    if (original) return void (target === path || entries.push({ ...original, path }));
    // The old v7 format marks a folder only with a trailing slash.
    const kind = path.endsWith('/') ? 'folder' : (KINDS[type] ?? 'other');
    const isKept = kind === 'file' && size > 0 && isNeeded(header);
    const content = isKept ? Buffer.allocUnsafe(size) : undefined;
    const read = size === 0 ? readNothing : createReader(path, content);
    const entry = { path, kind, size, modified, read };
    entries.push(entry);
    if (kind === 'file') files.set(path, entry);
    return content;
  };
  const parser = new TarParser(addFile, () => budget.spend('bytes', BYTES_PER_FIELD));
  try {
    for await (const chunk of isGzip(bytes) ? gunzip(bytes, budget) : [bytes]) {
      unpacked += chunk.length;
      pay();
      parser.write(chunk);
    }
    if (parser.isWhole && unpacked > 0) return entries;
  } catch (error) {
    if (error instanceof RefusedError) throw error;
  }
  throw new RefusedError(`The archive ${quote(shown)} is damaged, or is not a tar.`);
}
