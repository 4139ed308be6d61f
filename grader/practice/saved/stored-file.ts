/** Reads files in `.grades`. An unreadable file causes a warning, and is never overwritten. */
import fs from 'node:fs';
import path from 'node:path';
import type { z } from 'zod';
import { displayPath } from '../../course/paths.ts';
import { renameWithRetry } from '../../util/rename-with-retry.mjs';

/** The message completes a sentence that starts with the file's name: "is not a report." */
export class StoredFileError extends Error {
  /** Whether the file is unreadable only because a newer version of the course wrote it. */
  readonly isNewer: boolean;

  constructor(message: string, isNewer = false) {
    super(message);
    this.isNewer = isNewer;
  }
}

/** Parses a file's contents. @throws StoredFileError */
export type ParseStored<T> = (text: string) => T;

/** The latest warning for each file. */
const notices = new Map<string, string>();

export const addNotice = (file: string, text: string): void =>
  void notices.set(file, `${displayPath(file)} ${text}`);

/** Returns and clears the warnings about unreadable files. */
export function takeNotices(): string[] {
  const all = [...notices.values()];
  notices.clear();
  return all;
}

/** Reads a file, allowing for a byte order mark and for the UTF-16 that PowerShell's `>` writes. */
export function readStoredText(file: string): string {
  let bytes: Buffer;
  try {
    bytes = fs.readFileSync(file);
  } catch (error) {
    throw new StoredFileError(`cannot be read (${(error as NodeJS.ErrnoException).code}).`);
  }
  const isUtf16 = bytes[0] === 0xff && bytes[1] === 0xfe;
  return bytes.toString(isUtf16 ? 'utf16le' : 'utf8').replace(/^\uFEFF/, '');
}

export type JsonFormat<T> = {
  /** A noun phrase for error messages, such as "a report". */
  readonly what: string;
  /** The newest `version` that this course reads. */
  readonly version: number;
  readonly schema: z.ZodType<T>;
  /** Whether a value looks like this kind of file, even if it's damaged. */
  matches(fields: Readonly<Record<string, unknown>>): boolean;
};

/** Parses JSON, and checks its kind, version and schema. @throws StoredFileError */
export function parseStoredJson<T>(text: string, format: JsonFormat<T>): T {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new StoredFileError(`is not ${format.what}: it is not JSON.`);
  }
  const fields = Object(value) as Readonly<Record<string, unknown>>;
  if (!format.matches(fields)) throw new StoredFileError(`is not ${format.what}.`);
  const { version = format.version } = fields;
  if (typeof version === 'number' && version !== format.version) {
    const isNewer = version > format.version;
    throw new StoredFileError(
      `has format version ${version}, but this grader reads version ${format.version}.` +
        (isNewer ? ' A newer release wrote it, so update the course.' : ''),
      isNewer,
    );
  }
  const { success, data, error } = format.schema.safeParse(value);
  if (success) return data;
  const [first] = error.issues;
  throw new StoredFileError(
    `is damaged at ${first?.path.join('.') || 'the top level'}: ${first?.message}.`,
  );
}

function tryReading<T>(file: string, parse: ParseStored<T>): T | StoredFileError | undefined {
  if (!fs.existsSync(file)) return undefined;
  try {
    return parse(readStoredText(file));
  } catch (error) {
    if (error instanceof StoredFileError) return error;
    throw error;
  }
}

/** Reads and parses a file. Returns undefined if it's missing or unreadable. */
export function readStored<T>(file: string, parse: ParseStored<T>): T | undefined {
  const result = tryReading(file, parse);
  if (!(result instanceof StoredFileError)) return result;
  addNotice(file, `${result.message} It was ignored and left unchanged.`);
  return undefined;
}

/**
 * Prepares to overwrite a file. If the existing file is damaged, it's renamed rather than lost.
 * @returns false if the file has a newer format, and so must be left in place
 * @throws any error from renaming the file
 */
export function prepareToOverwrite<T>(file: string, parse: ParseStored<T>): boolean {
  const result = tryReading(file, parse);
  if (!(result instanceof StoredFileError)) return true;
  if (result.isNewer) {
    addNotice(file, `${result.message} It was left unchanged, so the new result wasn't saved.`);
    return false;
  }
  let backup = `${file}.damaged`;
  for (let n = 2; fs.existsSync(backup); n++) backup = `${file}.damaged-${n}`;
  renameWithRetry(file, backup);
  addNotice(file, `${result.message} It was renamed to ${path.basename(backup)}.`);
  return true;
}
