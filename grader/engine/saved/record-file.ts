/**
 * What is remembered from one grade to the next, in files of `.grades`. Lines are only ever added,
 * so that of two grades that end at once none can take away what the other knew.
 */
import fs from 'node:fs';
import path from 'node:path';
import { GRADES_FOLDER } from '../paths.ts';
import { addNotice, readStored } from './stored-file.ts';

/** @param form what a line looks like: other lines get a sentence, and are left out */
export function readRecord(name: string, form?: RegExp): string[] {
  const file = path.join(GRADES_FOLDER, name);
  const lines = readStored(file, (text) => text.split(/\r?\n/)) ?? [];
  if (!form) return lines;
  const odd = lines.flatMap((line, index) =>
    line.trim() === '' || form.test(line) ? [] : index + 1,
  );
  const which = odd.length === 1 ? `line ${odd[0]}` : `${odd.length} lines, first line ${odd[0]}`;
  if (odd.length > 0)
    addNotice(file, `is damaged, or of a newer course (${which}). Its other lines are used.`);
  return lines.filter((line) => form.test(line));
}

export function addToRecord(name: string, lines: readonly string[]): void {
  if (lines.length === 0) return;
  const file = path.join(GRADES_FOLDER, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  const before = fs.existsSync(file) ? fs.readFileSync(file) : Buffer.alloc(0);
  const encoding = before[0] === 0xff && before[1] === 0xfe ? 'utf16le' : 'utf8';
  // A last line without its end, as a kill or an editor leaves it, must not spoil the next one.
  const isOpen = before.length > 0 && !before.toString(encoding).endsWith('\n');
  fs.appendFileSync(file, `${isOpen ? '\n' : ''}${lines.join('\n')}\n`, encoding);
}
