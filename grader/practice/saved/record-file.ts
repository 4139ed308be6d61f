/**
 * Reads and writes the progress records in `.grades`. The files are append-only, so concurrent
 * grading runs can't overwrite each other's results.
 *
 * Each record's format is documented where its name is defined: `scores.txt` and `LAB.reset` in
 * grade-reports.ts, `stamps.txt` in pass-record.ts, `LAB.position` in position-file.ts, and the
 * others in the `*-record.ts` files with their names, such as `steps.txt` in step-record.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import { GRADES_FOLDER } from '../../course/paths.ts';
import { addNotice, readStored } from './stored-file.ts';

/**
 * Reads a record's lines. Lines that don't match `pattern` are skipped with a warning.
 * @param name a file in `.grades`, or an absolute path
 */
export function readRecord(name: string, pattern?: RegExp): string[] {
  const file = path.resolve(GRADES_FOLDER, name);
  const lines = readStored(file, (text) => text.split(/\r?\n/)) ?? [];
  if (!pattern) return lines;
  const invalid = lines.flatMap((line, index) =>
    line.trim() === '' || pattern.test(line) ? [] : index + 1,
  );
  const which =
    invalid.length === 1
      ? `line ${invalid[0]}`
      : `${invalid.length} lines, starting at line ${invalid[0]}`;
  if (invalid.length > 0)
    addNotice(file, `is damaged or from a newer release (${which}). Its other lines are used.`);
  return lines.filter((line) => pattern.test(line));
}

export function addToRecord(name: string, lines: readonly string[]): void {
  if (lines.length === 0) return;
  const file = path.resolve(GRADES_FOLDER, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  const before = fs.existsSync(file) ? fs.readFileSync(file) : Buffer.alloc(0);
  const encoding = before[0] === 0xff && before[1] === 0xfe ? 'utf16le' : 'utf8';
  // A killed process or an editor may have left the last line without a newline.
  const lacksNewline = before.length > 0 && !before.toString(encoding).endsWith('\n');
  fs.appendFileSync(file, `${lacksNewline ? '\n' : ''}${lines.join('\n')}\n`, encoding);
}
