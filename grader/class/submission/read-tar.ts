import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { createTarDecoder, type TarHeader } from 'modern-tar';
import { formatLimit, isClutter, quote, RefusedError, type ArchiveEntry } from './items.ts';
import { MAX_ENTRIES, MAX_TAR_BYTES } from './limits.ts';

export const isGzip = (bytes: Buffer): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

const KINDS: Readonly<Record<string, ArchiveEntry['kind']>> = {
  file: 'file',
  directory: 'folder',
  symlink: 'link',
  link: 'link',
};

/** Nobody reads the packages and the history of a clone, which are most of its bytes. */
const isNeeded = ({ name, type = 'file' }: TarHeader): boolean =>
  type === 'file' && !name.split('/').some((one) => one !== '.' && isClutter(one));

const CHUNK_BYTES = 1 << 18;

/** Lists a tar or a tar.gz, and keeps its files in memory. @throws RefusedError */
export async function listTar(bytes: Buffer, shown: string): Promise<ArchiveEntry[]> {
  const refuse = (problem: string): RefusedError =>
    new RefusedError(`The archive ${quote(shown)} ${problem}.`);
  const tooLarge = refuse(`unpacks to more than ${formatLimit(MAX_TAR_BYTES)} bytes`);
  const source = isGzip(bytes)
    ? createGunzip({ chunkSize: CHUNK_BYTES }).end(bytes)
    : Readable.from([bytes]);
  let [unpacked, listed] = [0, 0];
  const chunks: AsyncIterator<Buffer, undefined> = source[Symbol.asyncIterator]();
  const limited = new ReadableStream<Uint8Array>({
    async pull(stream) {
      const { value } = await chunks.next();
      if (!value) return stream.close();
      unpacked += value.length;
      if (unpacked > MAX_TAR_BYTES) throw tooLarge;
      stream.enqueue(value);
    },
  });
  const entries: ArchiveEntry[] = [];
  try {
    for await (const { header, body } of limited.pipeThrough(createTarDecoder({ strict: true }))) {
      const { name: path, size, type = 'file', mtime } = header;
      listed += size;
      if (listed > MAX_TAR_BYTES) throw tooLarge;
      if (entries.length >= MAX_ENTRIES)
        throw refuse(`has more than ${formatLimit(MAX_ENTRIES)} files`);
      const parts: Uint8Array[] = [];
      if (isNeeded(header)) for await (const part of body) parts.push(part);
      else await body.cancel();
      const content = Buffer.concat(parts);
      const [kind, modified] = [KINDS[type] ?? 'other', mtime?.getTime() ?? 0];
      entries.push({ path, kind, size, modified, read: async () => content });
    }
    return entries;
  } catch (error) {
    throw error instanceof RefusedError ? error : refuse('is damaged, or is not a tar');
  } finally {
    source.destroy();
  }
}
