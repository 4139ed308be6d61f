/** Reads and writes `.grades/journal.md`, the student's notes on the bugs they have fixed. */
import { addToRecord, readRecord } from '../../../practice/saved/record-file.ts';

const JOURNAL = 'journal.md';

const today = (): string => new Date().toISOString().slice(0, 10);

export const writeInJournal = (sentence: string): void =>
  addToRecord(JOURNAL, [`${today()}: ${sentence}`, '']);

export const readJournal = (): string[] => readRecord(JOURNAL);
