/**
 * A streaming tar parser for the v7, ustar, GNU and pax formats. `modern-tar`, which we use to
 * write tars, creates a stream per file, so it takes over ten seconds to reach our entry limit.
 * `tar` 7.5 can lose files: it truncates long pax paths that aren't valid UTF-8, and misreads
 * entries after a hard link that has a size.
 */

export type TarHeader = {
  readonly name: string;
  /** The type flag: `0` is a file, `1` a hard link, `2` a symlink, and `5` a folder. */
  readonly type: string;
  readonly size: number;
  /** The modification time, in ms since the epoch. */
  readonly modified: number;
  readonly target: string;
};

/** Called for each entry. Returns a buffer to receive its contents, or undefined to skip them. */
export type OnTarFile = (header: TarHeader) => Buffer | undefined;

const BLOCK = 512;
/** The type flags of extended headers, which hold a long name, a long link target or pax fields. */
const EXTENSIONS = 'LKxXg';
const MAX_EXTENSION_BYTES = 8 << 20;
/** The same path length limit as in the zip format. */
const MAX_PATH_LENGTH = 0xffff;
/** Links, devices, folders and pipes have no content, regardless of their size field. */
const WITHOUT_CONTENT = '123456';

function readText(bytes: Buffer, from: number, length: number): string {
  let end = from;
  while (end < from + length && bytes[end] !== 0) end++;
  return end === from ? '' : bytes.toString('utf8', from, end);
}

/** Parses a numeric field, which is octal text, or binary if its high bit is set. */
function readNumber(block: Buffer, from: number, length: number): number {
  const field = from + length;
  if ((block[from] ?? 0) >= 0x80) return block.readUIntBE(field - 6, 6);
  let number = 0;
  for (let at = from; at < field && block[at] !== 0; at++) {
    const digit = (block[at] as number) - 0x30;
    if (digit >= 0 && digit < 8) number = 8 * number + digit;
    else if (block[at] !== 0x20) return Number.NaN;
  }
  return number;
}

/** Computes a header's checksum, treating the eight bytes of the checksum field as spaces. */
function sumBytes(block: Buffer): number {
  let sum = 0;
  for (let i = 0; i < BLOCK; i++) sum += block[i] as number;
  for (let i = 148; i < 156; i++) sum += 0x20 - (block[i] as number);
  return sum;
}

const SUM_OF_EMPTY_BLOCK = 8 * 0x20;

/** Parses pax records, which have the form `LENGTH key=value\n`. */
function parsePax(bytes: Buffer, fields: Map<string, string>, onField: () => void): void {
  for (let at = 0; at < bytes.length && bytes[at] !== 0;) {
    const space = bytes.indexOf(' ', at);
    const end = at + Number(bytes.toString('latin1', at, space));
    if (space < 0 || !Number.isInteger(end) || end <= space || end > bytes.length)
      throw new Error('a field of pax is damaged');
    const field = bytes.toString('utf8', space + 1, end - 1);
    const equals = field.indexOf('=');
    fields.set(field.slice(0, equals), field.slice(equals + 1));
    onField();
    at = end;
  }
}

export class TarParser {
  readonly #onFile: OnTarFile;
  readonly #onField: () => void;
  readonly #block = Buffer.alloc(BLOCK);
  /** The fields from extended headers, which apply to the next file. */
  readonly #fields = new Map<string, string>();
  /** The current read: its destination (undefined to skip), length, progress and continuation. */
  #into: Buffer | undefined = this.#block;
  #length = BLOCK;
  #done = 0;
  #next: () => void = () => this.#readHeader();
  #hasEnded = false;

  /** @param onField called for each extended header and pax field, so the caller can limit them */
  constructor(onFile: OnTarFile, onField: () => void) {
    [this.#onFile, this.#onField] = [onFile, onField];
  }

  /** Whether the input so far is a complete tar. Some programs omit the two final empty blocks. */
  get isWhole(): boolean {
    return this.#hasEnded || (this.#into === this.#block && this.#done === 0);
  }

  /** @throws Error if the tar is corrupt */
  write(chunk: Buffer): void {
    for (let at = 0; at < chunk.length && !this.#hasEnded;) {
      const count = Math.min(chunk.length - at, this.#length - this.#done);
      if (this.#into) chunk.copy(this.#into, this.#done, at, at + count);
      at += count;
      this.#done += count;
      while (this.#done === this.#length && !this.#hasEnded) this.#next();
    }
  }

  #expect(length: number, into: Buffer | undefined, next: () => void): void {
    this.#length = length;
    this.#done = 0;
    this.#into = into;
    this.#next = next;
  }

  #expectContent(size: number, into: Buffer | undefined, onEnd?: () => void): void {
    this.#expect(size, into, () => {
      onEnd?.();
      this.#expect((BLOCK - (size % BLOCK)) % BLOCK, undefined, () =>
        this.#expect(BLOCK, this.#block, () => this.#readHeader()),
      );
    });
  }

  #readHeader(): void {
    const block = this.#block;
    const sum = sumBytes(block);
    this.#hasEnded = sum === SUM_OF_EMPTY_BLOCK;
    if (this.#hasEnded) return;
    if (sum !== readNumber(block, 148, 8)) throw new Error('a header is damaged');
    const type = String.fromCharCode(block[156] || 0x30);
    if (EXTENSIONS.includes(type)) return this.#readExtension(type, readNumber(block, 124, 12));
    const fields = this.#fields;
    const prefix =
      block[345] !== 0 && readText(block, 257, 8) === 'ustar' ? readText(block, 345, 155) : '';
    const name = fields.get('path') ?? `${prefix && `${prefix}/`}${readText(block, 0, 100)}`;
    const written = Number(fields.get('size') ?? readNumber(block, 124, 12));
    const size = WITHOUT_CONTENT.includes(type) ? 0 : written;
    if (!Number.isSafeInteger(size) || size < 0 || name.length > MAX_PATH_LENGTH)
      throw new Error('a header is damaged');
    const modified = 1000 * Number(fields.get('mtime') ?? readNumber(block, 136, 12)) || 0;
    const target = fields.get('linkpath') ?? readText(block, 157, 100);
    if (fields.size > 0) fields.clear();
    this.#expectContent(size, this.#onFile({ name, type, size, modified, target }));
  }

  #readExtension(type: string, size: number): void {
    if (!(size <= MAX_EXTENSION_BYTES)) throw new Error('an extension is too long');
    this.#onField();
    const bytes = Buffer.allocUnsafe(size);
    this.#expectContent(size, bytes, () => {
      if (type === 'L') this.#fields.set('path', readText(bytes, 0, size));
      else if (type === 'K') this.#fields.set('linkpath', readText(bytes, 0, size));
      // Ignore global headers. The one that `git archive` writes is only a comment.
      else if (type !== 'g') parsePax(bytes, this.#fields, this.#onField);
    });
  }
}
