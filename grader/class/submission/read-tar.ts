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

/**
 * Charges a budget for the larger of two sizes: what has been unpacked, and what the headers have
 * declared. Charging for a file's declared size up front rejects a huge file before it's unpacked.
 */
class SizeMeter {
  unpacked = 0;
  #declared = 0;
  #paid: number;
  readonly #budget: UploadBudget;

  /** @param paid the number of bytes that the budget has already been charged for */
  constructor(budget: UploadBudget, paid: number) {
    this.#budget = budget;
    this.#paid = paid;
  }

  addUnpacked(size: number): void {
    this.unpacked += size;
    this.#pay();
  }

  addDeclared(size: number): void {
    this.#declared += size;
    this.#pay();
  }

  #pay(): void {
    const due = Math.max(this.#paid, this.unpacked, this.#declared);
    this.#budget.spend('bytes', due - this.#paid);
    this.#paid = due;
  }
}

/** Collects an archive's entries from its headers. */
class TarListing {
  readonly entries: ArchiveEntry[] = [];
  readonly #files = new Map<string, ArchiveEntry>();

  /** Adds an entry. Returns the buffer to fill with its content, if the content is needed. */
  add(header: TarHeader): Buffer | undefined {
    const { name: path, type, size, modified, target } = header;
    const original = type === HARD_LINK ? this.#files.get(target) : undefined;
    if (original) {
      // If a file is added twice, tar stores the second copy as a hard link to the same path.
      if (target !== path) this.entries.push({ ...original, path });
      return undefined;
    }

    // The old v7 format marks a folder only with a trailing slash.
    const kind = path.endsWith('/') ? 'folder' : (KINDS[type] ?? 'other');
    const isKept = kind === 'file' && size > 0 && isNeeded(header);
    const content = isKept ? Buffer.allocUnsafe(size) : undefined;
    const read = size === 0 ? readNothing : createReader(path, content);
    const entry = { path, kind, size, modified, read };
    this.entries.push(entry);
    if (kind === 'file') this.#files.set(path, entry);
    return content;
  }
}

/** Lists a tar or a tar.gz, and keeps in memory the files that may be read. @throws RefusedError */
export async function listTar(
  bytes: Buffer,
  shown: string,
  budget: UploadBudget,
): Promise<ArchiveEntry[]> {
  const listing = new TarListing();
  const meter = new SizeMeter(budget, isGzip(bytes) ? 0 : bytes.length);
  const addFile = (header: TarHeader): Buffer | undefined => {
    budget.spend('listed', 1);
    budget.spendOnHeader(header.name.length);
    meter.addDeclared(header.size);
    return listing.add(header);
  };
  const parser = new TarParser(addFile, () => budget.spend('bytes', BYTES_PER_FIELD));

  try {
    for await (const chunk of isGzip(bytes) ? gunzip(bytes, budget) : [bytes]) {
      meter.addUnpacked(chunk.length);
      parser.write(chunk);
    }
    if (parser.isWhole && meter.unpacked > 0) return listing.entries;
  } catch (error) {
    if (error instanceof RefusedError) throw error;
  }
  throw new RefusedError(`The archive ${quote(shown)} is damaged, or is not a tar.`);
}
