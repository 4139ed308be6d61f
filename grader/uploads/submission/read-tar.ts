import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { createGunzip } from 'node:zlib';
import { createTarDecoder, type ParsedTarEntry, type TarHeader } from 'modern-tar';
import { ARCHIVE_EXTENSION, isClutter, quote, RefusedError, type ArchiveEntry } from './items.ts';
import { MAX_ARCHIVE_BYTES, MAX_FILE_BYTES } from './limits.ts';
import type { UploadBudget } from './upload-budget.ts';

export const isGzip = (bytes: Buffer): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

const KINDS: Readonly<Record<string, ArchiveEntry['kind']>> = {
  file: 'file',
  link: 'link',
  symlink: 'link',
  directory: 'folder',
};

/** Whether to keep a file in memory. Skips oversized files, `node_modules`, `.git` and the like. */
function isNeeded({ name, size, type }: TarHeader): boolean {
  if (type !== 'file' || size === 0) return false;
  // Gradescope's metadata file is YAML, and can be large.
  const mayBeLarge = ARCHIVE_EXTENSION.test(name) || name.endsWith('.yml');
  if (size > (mayBeLarge ? MAX_ARCHIVE_BYTES : MAX_FILE_BYTES)) return false;
  return !name.split('/', 100).some((one) => one !== '.' && one !== '..' && isClutter(one));
}

/**
 * Reads a body to its end. The decoder reads ahead, so `cancel` could drop a later entry's body
 * instead, and that stream would never end.
 */
async function skipBody(body: ParsedTarEntry['body']): Promise<void> {
  const reader = body.getReader();
  while (!(await reader.read()).done);
}

async function readEntry({ header, body }: ParsedTarEntry): Promise<ArchiveEntry> {
  const { name: path, type = 'file', size, mtime } = header;
  const content = isNeeded(header) ? await buffer(body) : undefined;
  if (!content && size > 0) await skipBody(body);
  const read = async (): Promise<Buffer> => {
    if (content || size === 0) return content ?? Buffer.alloc(0);
    throw new RefusedError(`${quote(path)} is hidden or too large, so it was not unpacked.`);
  };
  return { path, kind: KINDS[type] ?? 'other', size, modified: mtime?.getTime() || 0, read };
}

const CHUNK_BYTES = 1 << 18;
/** What an ordinary entry needs besides its content: a header, a pax header and padding. */
const OVERHEAD_BYTES = 2048;

/** Charges a budget for a tar while it's unpacked. */
class TarMeter {
  readonly #budget: UploadBudget;
  readonly #isCompressed: boolean;
  /** The bytes that the headers have announced, less those that have been unpacked. */
  #credit = 0;

  /** @param isCompressed if not, reading the archive has already paid for its files */
  constructor(budget: UploadBudget, isCompressed: boolean) {
    this.#budget = budget;
    this.#isCompressed = isCompressed;
  }

  /** Charges for a file in advance, so that a huge one is rejected before it's unpacked. */
  addHeader({ name, size }: TarHeader): void {
    this.#budget.spend('listed', 1);
    this.#budget.spendOnHeader(name.length);
    if (this.#isCompressed) this.#budget.spend('bytes', size);
    this.#credit += size + OVERHEAD_BYTES;
  }

  /** Counts any bytes beyond the announced ones as headers, which are slow to parse. */
  addUnpacked(size: number): void {
    this.#credit -= size;
    if (this.#credit >= 0) return;
    this.#budget.spendOnHeader(-this.#credit);
    this.#credit = 0;
  }
}

function* splitIntoChunks(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.subarray(at, at + CHUNK_BYTES);
}

async function* unpack(bytes: Buffer, meter: TarMeter): AsyncGenerator<Buffer> {
  const chunks: Iterable<Buffer> | AsyncIterable<Buffer> = isGzip(bytes)
    ? createGunzip({ chunkSize: CHUNK_BYTES }).end(bytes)
    : splitIntoChunks(bytes);
  for await (const chunk of chunks) {
    yield chunk;
    meter.addUnpacked(chunk.length);
  }
}

/** Lists a tar or a tar.gz, and keeps in memory the files that may be read. @throws RefusedError */
export async function listTar(
  bytes: Buffer,
  shown: string,
  budget: UploadBudget,
): Promise<ArchiveEntry[]> {
  const meter = new TarMeter(budget, isGzip(bytes));
  const tar = Readable.toWeb(Readable.from(unpack(bytes, meter), { highWaterMark: 1 }));
  const entries = new Map<string, ArchiveEntry>();
  try {
    for await (const entry of tar.pipeThrough(createTarDecoder({ strict: true }))) {
      const { name: path, type, linkname = '' } = entry.header;
      meter.addHeader(entry.header);
      // A hard link stands for an earlier file in the same tar.
      const original = type === 'link' ? entries.get(linkname) : undefined;
      const own = await readEntry(entry);
      entries.set(path, original?.kind === 'file' ? { ...original, path } : own);
    }
  } catch (error) {
    if (error instanceof RefusedError) throw error;
    throw new RefusedError(`The archive ${quote(shown)} is damaged, or is not a tar.`);
  }
  return [...entries.values()];
}
