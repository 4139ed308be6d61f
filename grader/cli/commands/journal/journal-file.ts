/** Reads and writes `labs/journal.md`, the student's notes on the bugs they have fixed. */
import fs from 'node:fs';
import path from 'node:path';
import { GRADES_FOLDER, JOURNAL, WORKSPACE } from '../../../course/paths.ts';
import { addToRecord, readRecord } from '../../../practice/saved/record-file.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { describeWriteError } from '../../../util/write-errors.ts';

const FILE = path.join(WORKSPACE, JOURNAL);
/** Where releases before 2.0.0 saved the notes. */
const OLD_FILE = path.join(GRADES_FOLDER, 'journal.md');

const today = (): string => new Date().toISOString().slice(0, 10);

/** Lists the old notes that the journal lacks, each followed by a blank line. */
function listOldNotes(): string[] {
  const copied = new Set(readRecord(FILE).map((line) => line.trim()));
  const missing = readRecord(OLD_FILE).filter((line) => line.trim() && !copied.has(line.trim()));
  return missing.flatMap((line) => [line, '']);
}

/** Adds a note, after any old notes that haven't been moved yet. @throws UsageError */
export function writeInJournal(sentence: string): void {
  const oldNotes = listOldNotes();
  const isParagraphOpen = readRecord(FILE).slice(-2).join('').trim() !== '';
  try {
    addToRecord(FILE, [
      ...(isParagraphOpen ? [''] : []),
      ...oldNotes,
      `${today()}: ${sentence}`,
      '',
    ]);
  } catch (error) {
    throw new UsageError(`Your note can't be saved in ${JOURNAL}: ${describeWriteError(error)}.`);
  }
  try {
    if (oldNotes.length > 0) fs.renameSync(OLD_FILE, `${OLD_FILE}.moved`);
  } catch {
    // The old file stays, but its notes aren't copied twice.
  }
}

export const readJournal = (): string[] => [...listOldNotes(), ...readRecord(FILE)];
