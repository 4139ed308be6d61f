/** Lists a zip. Files are unpacked on demand, and never beyond their declared size. */
import { isUtf8 } from 'node:buffer';
import { Readable } from 'node:stream';
import { crc32 } from 'node:zlib';
import yauzl from 'yauzl';
import { quote, RefusedError, type ArchiveEntry } from './items.ts';
import { UploadBudget } from './upload-budget.ts';

/** The file type bits of a Unix mode. Zip stores the mode in the top 16 bits of the attributes. */
const FILE_TYPE = 0o170000;
const LINK = 0o120000;

const END_SIGNATURE = 'PK\u0005\u0006';
/** The size of the end-of-central-directory record. Its last two bytes are the comment's length. */
const END_BYTES = 22;

/** Decode names ourselves: yauzl rejects paths that we want to report, and garbles macOS names. */
const OPTIONS = { decodeStrings: false, autoClose: false } as const;

const refuse = (shown: string, problem: string): RefusedError =>
  new RefusedError(`The zip ${quote(shown)} ${problem}.`);

/** Removes the trailing bytes that some mail and upload programs add, which yauzl rejects. */
function trimTrailingBytes(zip: Buffer): Buffer {
  const end = zip.lastIndexOf(END_SIGNATURE, -END_BYTES, 'latin1');
  if (end < 0 || end + END_BYTES > zip.length) return zip;
  return zip.subarray(0, end + END_BYTES + zip.readUInt16LE(end + END_BYTES - 2));
}

/** Reads a zip from memory synchronously. yauzl's reader takes two event loop turns per entry. */
class BufferReader extends yauzl.RandomAccessReader {
  readonly #bytes: Buffer;

  constructor(bytes: Buffer) {
    super();
    this.#bytes = bytes;
  }

  override read(
    into: Buffer,
    offset: number,
    length: number,
    position: number,
    onRead: (error: null, count: number) => void,
  ): void {
    const start = Math.min(position, this.#bytes.length);
    onRead(null, this.#bytes.copy(into, offset, start, start + length));
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return Readable.from([this.#bytes.subarray(start, end)], { objectMode: false });
  }
}

const openBuffer = (bytes: Buffer): Promise<yauzl.ZipFile> =>
  yauzl.fromRandomAccessReaderPromise(new BufferReader(bytes), bytes.length, OPTIONS);

async function unpack(zip: yauzl.ZipFile, entry: yauzl.Entry, shown: string): Promise<Buffer> {
  if (entry.isEncrypted()) throw refuse(shown, 'has a password');
  if (!entry.canDecodeFileData())
    throw refuse(shown, 'is packed in a way that few programs can read');
  try {
    const content = await new Promise<Buffer>((resolve, reject) => {
      zip.openReadStream(entry, (error, stream) => {
        if (error) return reject(error);
        const chunks: Buffer[] = [];
        stream.on('data', (chunk: Buffer) => chunks.push(chunk));
        stream.on('error', reject).on('end', () => resolve(Buffer.concat(chunks)));
      });
    });
    if (crc32(content) === entry.crc32) return content;
  } catch {
    // Fall through: a wrong size is reported in the same way as a wrong checksum.
  }
  throw refuse(shown, 'is damaged: a file in it is not what its list says');
}

/**
 * Copies only the fields needed to unpack an entry. Keeping the original entry would retain its
 * buffers, which use far more memory.
 */
function copyMetadata(entry: yauzl.Entry): yauzl.Entry {
  const metadata = new yauzl.Entry();
  metadata.generalPurposeBitFlag = entry.generalPurposeBitFlag;
  metadata.compressionMethod = entry.compressionMethod;
  metadata.compressedSize = entry.compressedSize;
  metadata.uncompressedSize = entry.uncompressedSize;
  metadata.relativeOffsetOfLocalHeader = entry.relativeOffsetOfLocalHeader;
  metadata.crc32 = entry.crc32;
  return metadata;
}

function describeEntry(zip: yauzl.ZipFile, entry: yauzl.Entry, shown: string): ArchiveEntry {
  const { fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields } = entry;
  // Many programs write UTF-8 names without setting the UTF-8 flag.
  const path = isUtf8(raw)
    ? raw.toString()
    : yauzl.getFileNameLowLevel(flags, raw, extraFields, false);
  const isLink = ((entry.externalFileAttributes >>> 16) & FILE_TYPE) === LINK;
  const metadata = copyMetadata(entry);
  return {
    path,
    kind: isLink ? 'link' : /[/\\]$/.test(path) ? 'folder' : 'file',
    size: entry.uncompressedSize,
    packedSize: entry.compressedSize,
    modified: entry.getLastModDate().getTime(),
    read: () => unpack(zip, metadata, shown),
  };
}

/**
 * @param source the zip's contents, or a file descriptor that the caller must close
 * @throws RefusedError
 */
export async function listZip(
  source: Buffer | number,
  shown: string,
  budget = new UploadBudget({ owner: `The zip ${quote(shown)}` }),
): Promise<ArchiveEntry[]> {
  try {
    const zip = await (typeof source === 'number'
      ? yauzl.fromFdPromise(source, OPTIONS)
      : openBuffer(trimTrailingBytes(source)));
    budget.spend('listed', zip.entryCount);
    const entries: ArchiveEntry[] = [];
    for await (const entry of zip.eachEntry()) {
      budget.spendOnHeader(entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength);
      entries.push(describeEntry(zip, entry, shown));
    }
    return entries;
  } catch (error) {
    throw error instanceof RefusedError ? error : refuse(shown, 'is damaged, or is not a zip');
  }
}
