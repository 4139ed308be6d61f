/** Reads untrusted files safely, rejecting anything but regular files of a reasonable size. */
import fs from 'node:fs';

const MAX_FILE_BYTES = 2_000_000;

export type PlainFile =
  | { readonly text: string; readonly problem?: never }
  | { readonly problem: string; readonly text?: never };

/** Returns why a file can't be read, as a phrase to follow its name, or undefined if it can. */
export function findFileProblem(stats: fs.Stats | undefined): string | undefined {
  if (!stats) return 'no longer exists';
  if (stats.isSymbolicLink()) return 'is a symlink';
  if (stats.isDirectory()) return 'is a folder';
  if (!stats.isFile()) return 'is a pipe or a device';
  if (stats.size > MAX_FILE_BYTES)
    return `is ${stats.size} bytes long (the limit is ${MAX_FILE_BYTES} bytes)`;
  return undefined;
}

/**
 * Decodes source code in UTF-8, or in UTF-16 with a byte order mark. Unlike `decodeText`, it
 * accepts invalid bytes, as Node does, so that an accent in a comment never costs points.
 */
export function decodeSource(bytes: Buffer): string {
  const bom = bytes.toString('hex', 0, 2);
  if (bytes.length % 2 === 1 || (bom !== 'fffe' && bom !== 'feff')) return bytes.toString('utf8');
  return (bom === 'fffe' ? bytes : Buffer.from(bytes).swap16()).toString('utf16le', 2);
}

// Windows has neither flag. There, only the `lstat` before opening detects a symlink.
const { O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0 } = fs.constants;

/**
 * Reads an untrusted file if it's a regular file. A device or pipe could be endless or block
 * forever. The check is repeated after opening, in case the file was swapped in between.
 */
export function readPlainBytes(
  file: string,
): { bytes: Buffer; problem?: never } | { problem: string; bytes?: never } {
  const problem = findFileProblem(fs.lstatSync(file, { throwIfNoEntry: false }));
  if (problem) return { problem };
  const fd = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  try {
    const stats = fs.fstatSync(fd);
    const newProblem = findFileProblem(stats);
    if (newProblem) return { problem: newProblem };
    const bytes = Buffer.alloc(stats.size);
    return { bytes: bytes.subarray(0, fs.readSync(fd, bytes)) };
  } finally {
    fs.closeSync(fd);
  }
}

/** Like `readPlainBytes`, but decodes the file as source code. */
export function readPlainFile(file: string): PlainFile {
  const { bytes, problem } = readPlainBytes(file);
  return bytes ? { text: decodeSource(bytes) } : { problem };
}
