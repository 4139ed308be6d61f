/** Splits large input files into pieces, one per map task, to keep all workers busy. */
import fs from 'node:fs';
import { UsageError } from '../../../util/usage-error.ts';

export type InputFile = {
  /** The file's name, as the user typed it. */
  readonly name: string;
  readonly file: string;
};
/** A byte range of a file. Its `name` is unique in the job, and identifies its map task. */
export type InputPiece = InputFile & {
  /** The name of the whole file, for the job's output. */
  readonly source: string;
  /** The 1-based number of the piece's first line. Set only when splitting at line boundaries. */
  readonly firstLine?: number;
  readonly start: number;
  readonly end: number;
};

/** A piece this size takes well under a second to map, so a busy worker isn't presumed dead. */
export const PIECE_BYTES = 1_000_000;
/** How much is read at a time when looking for a place to cut. */
const WINDOW_BYTES = 65_536;

/** The unit of text that must stay within one piece. */
type Unit = 'line' | 'word';

// These patterns match UTF-8 bytes that were decoded as Latin-1, so an index is a byte offset.
const LINE_END = /\r\n?|\n/;
/** An ASCII separator, or an ideographic space, comma or period. */
const WORD_END = /[^\w'\x80-\xff]|\xe3\x80[\x80-\x82]/;

/** Finds the offset at which to cut, after `from`. Prefers the end of a line. */
function findEnd(descriptor: number, from: number, size: number, unit: Unit): number {
  for (let at = from; at < size; at += WINDOW_BYTES) {
    // Windows overlap by one byte, so that a CRLF is never split.
    const window = Buffer.alloc(Math.min(WINDOW_BYTES + 1, size - at));
    fs.readSync(descriptor, window, 0, window.length, at);
    const text = window.toString('latin1');
    const found = LINE_END.exec(text) ?? (unit === 'word' ? WORD_END.exec(text) : null);
    if (found && found.index < WINDOW_BYTES) return at + found.index + found[0].length;
  }
  return size;
}

function cutFile({ name, file }: InputFile, bytes: number, unit: Unit): InputPiece[] {
  const descriptor = openInput({ name, file });
  try {
    const { size } = fs.fstatSync(descriptor);
    const pieces: InputPiece[] = [];
    for (let start = 0, firstLine = 1; start < size || pieces.length === 0;) {
      const end = findEnd(descriptor, start + bytes, size, unit);
      const piece = { name, source: name, file, start, end, ...(unit === 'line' && { firstLine }) };
      if (unit === 'line' && end < size)
        firstLine += readBytes(piece).toString('latin1').split(LINE_END).length - 1;
      pieces.push(piece);
      start = end;
    }
    return pieces;
  } finally {
    fs.closeSync(descriptor);
  }
}

/** Cuts files into pieces of about `bytes` each. An empty file is one piece. */
export function cutIntoPieces(
  files: readonly InputFile[],
  bytes = PIECE_BYTES,
  unit: Unit = 'word',
): InputPiece[] {
  const taken = new Set(files.map(({ name }) => name));
  return files.flatMap((input) => {
    const pieces = cutFile(input, bytes, unit);
    if (pieces.length === 1) return pieces;
    return pieces.map((piece, i) => {
      let name = `${piece.name}#${i + 1}`;
      while (taken.has(name)) name += '#';
      return { ...piece, name };
    });
  });
}

/** @throws UsageError */
function openInput({ name, file }: InputFile): number {
  try {
    const descriptor = fs.openSync(file, 'r');
    if (fs.fstatSync(descriptor).isFile()) return descriptor;
    fs.closeSync(descriptor);
  } catch {
    throw new UsageError(`${name} cannot be read. Does this file exist?`);
  }
  throw new UsageError(`${name} is not a file. To use all files in it, pass ${name}/*`);
}

export function readBytes({ file, start, end }: InputPiece): Buffer {
  const descriptor = fs.openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(end - start);
    for (let read = 0; read < bytes.length;) {
      const more = fs.readSync(descriptor, bytes, read, bytes.length - read, start + read);
      if (more === 0) throw new Error(`${file} was truncated during the job`);
      read += more;
    }
    return bytes;
  } finally {
    fs.closeSync(descriptor);
  }
}

/**
 * Reads a piece, removing any byte order mark and normalizing line endings and Unicode, so that the
 * result doesn't depend on which editor saved the file.
 */
export function readPiece(piece: InputPiece): string {
  const text = readBytes(piece).toString('utf8');
  const isMarked = piece.start === 0 && text.startsWith('\uFEFF');
  return (isMarked ? text.slice(1) : text).replaceAll(/\r\n?/g, '\n').normalize();
}
