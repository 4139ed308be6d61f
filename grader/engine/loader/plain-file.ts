import fs from 'node:fs';

/** Larger texts are no one's lab. Bytes. */
const MAX_FILE_BYTES = 2_000_000;

/** A text, or what stands in its place. */
export type PlainFile =
  | { readonly text: string; readonly problem?: never }
  | { readonly problem: string; readonly text?: never };

/** Why a file is not read, if it is not. */
export function findFileProblem(stats: fs.Stats | undefined): string | undefined {
  if (!stats) return 'is not there any more';
  if (stats.isSymbolicLink()) return 'is a link';
  if (stats.isDirectory()) return 'is a folder';
  if (!stats.isFile()) return 'is a pipe or a device';
  if (stats.size > MAX_FILE_BYTES)
    return `has ${stats.size} bytes: at most ${MAX_FILE_BYTES} are read`;
  return undefined;
}

/** The text of a source file. Some programs of Windows save UTF-16, and begin it with a mark. */
export function decodeSource(bytes: Buffer): string {
  const mark = bytes.toString('hex', 0, 2);
  if (bytes.length % 2 === 1 || (mark !== 'fffe' && mark !== 'feff')) return bytes.toString('utf8');
  return (mark === 'fffe' ? bytes : Buffer.from(bytes).swap16()).toString('utf16le', 2);
}

// Windows has neither; there a link is found before the file is opened.
const { O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0 } = fs.constants;

/**
 * Reads a file of somebody else's, if it is a plain file: others may have no end, or make whoever
 * opens them wait for ever. What is opened is looked at once more, for it may have been exchanged.
 */
export function readPlainFile(file: string): PlainFile {
  const problem = findFileProblem(fs.lstatSync(file, { throwIfNoEntry: false }));
  if (problem) return { problem };
  const opened = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  try {
    const stats = fs.fstatSync(opened);
    const other = findFileProblem(stats);
    if (other) return { problem: other };
    const bytes = Buffer.alloc(stats.size);
    return { text: decodeSource(bytes.subarray(0, fs.readSync(opened, bytes))) };
  } finally {
    fs.closeSync(opened);
  }
}

/** Editors and git may convert line endings, which doesn't count as an edit. */
export const normalizeLineEnds = (text: string): string => text.replaceAll('\r\n', '\n');
