/**
 * A streaming gzip decoder. Node's built-in decoder fails on the trailing bytes that some mail
 * programs add.
 */
import { crc32, createInflateRaw } from 'node:zlib';
import { ENTRIES_PER_ARCHIVE } from './limits.ts';
import type { UploadBudget } from './upload-budget.ts';

const DEFLATE = 8;

export const isGzip = (bytes: Buffer): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

const CHUNK_BYTES = 1 << 18;
const [HAS_CHECKSUM, HAS_EXTRA, HAS_NAME, HAS_COMMENT] = [2, 4, 8, 16];

/** Returns the length of a gzip member's header (RFC 1952, §2.3). */
function measureHeader(member: Buffer): number {
  const flags = member.readUInt8(3);
  let at = 10;
  if (flags & HAS_EXTRA) at += 2 + member.readUInt16LE(at);
  for (const text of [HAS_NAME, HAS_COMMENT]) if (flags & text) at = member.indexOf(0, at) + 1;
  return flags & HAS_CHECKSUM ? at + 2 : at;
}

/** @throws Error if the data is corrupt, or OverBudgetError if it has too many gzip members */
export async function* gunzip(bytes: Buffer, budget: UploadBudget): AsyncGenerator<Buffer> {
  // A gzip file can consist of several concatenated members.
  for (let rest = bytes; isGzip(rest) && rest[2] === DEFLATE;) {
    budget.spend('listed', ENTRIES_PER_ARCHIVE);
    const packed = rest.subarray(measureHeader(rest));
    const inflater = createInflateRaw({ chunkSize: CHUNK_BYTES }).end(packed);
    let checksum = 0;
    for await (const chunk of inflater as AsyncIterable<Buffer>) {
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
    if (packed.readUInt32LE(inflater.bytesWritten) !== checksum) throw new Error('wrong checksum');
    rest = packed.subarray(inflater.bytesWritten + 8);
  }
}
