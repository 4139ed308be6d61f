/** What stands in one cell: a person's mark goes before our score. */
import { isSameCell, readNumber, type Cells } from '../tables/cells.ts';
import type { StudentRecord } from './ledger.ts';

/** What Moodle and Blackboard write into a cell that has no grade. */
export const isPlaceholder = (text: string): boolean =>
  /^([-–—]?|needs grading|in progress)$/i.test(text);

const findWritten = ({ written }: StudentRecord, key: string, text: string | undefined): number =>
  written[key]?.indexOf(readNumber(text) ?? NaN) ?? -1;

const isForeign = (record: StudentRecord, key: string, text = ''): boolean =>
  !isPlaceholder(text) && findWritten(record, key, text) < 0 && record.overwritten?.[key] !== text;

/** What somebody else has written there, in the table or in the gradebook. */
export const findMark = (record: StudentRecord, key: string): string | undefined =>
  record.byHand[key] ?? (isForeign(record, key, record.given[key]) ? record.given[key] : undefined);

export const findScore = ({ grades }: StudentRecord, key: string): number | undefined =>
  grades.findLast((one) => one.key === key && one.score !== undefined)?.score;

/** An earlier score of ours in the gradebook may be an old export, or somebody's decision. */
export function hasEarlierScore(record: StudentRecord, key: string): boolean {
  const [given, score] = [record.given[key], findScore(record, key)];
  const isOurs = findWritten(record, key, given) >= 0 && findMark(record, key) === undefined;
  return isOurs && score !== undefined && readNumber(given) !== score;
}

export function composeCell(record: StudentRecord, key: string): string {
  const given = record.given[key] ?? '';
  const other = findWritten(record, key, given) < 0 || record.left?.includes(key) ? given : '';
  return findMark(record, key) ?? findScore(record, key)?.toString() ?? other;
}

/**
 * Takes the student's row from a newer roster.
 * @returns the keys of the marks in the table that a newer mark in the roster has replaced
 */
export function takeRow(record: StudentRecord, row: Cells): string[] {
  const replaced = Object.keys(record.byHand).filter(
    (key) =>
      isForeign(record, key, row[key]) &&
      ![record.given[key], record.byHand[key]].some((one) => isSameCell(one, row[key])),
  );
  for (const key of replaced) delete record.byHand[key];
  // Once a score has been imported, an older one can only come back by hand.
  for (const [key, scores] of Object.entries(record.written))
    scores.splice(0, Math.max(0, findWritten(record, key, row[key])));
  for (const [key, text] of Object.entries(record.overwritten ?? {}))
    if (row[key] !== text) delete record.overwritten?.[key];
  record.given = row;
  return replaced;
}

/** The instructor has asked for our score in this cell. Only `--student` replaces a word. */
export function releaseMark(record: StudentRecord, key: string, isPicked = true): void {
  const [given, mark] = [record.given[key], findMark(record, key)];
  const isWord = (text: string | undefined): boolean => !isPicked && readNumber(text) === undefined;
  if (isWord(mark)) return;
  if (isForeign(record, key, given) && !isWord(given))
    (record.overwritten ??= {})[key] = given ?? '';
  delete record.byHand[key];
}

/** Notes that a number of the gradebook keeps our score out. @returns whether that is news */
export function noteKeptOut(record: StudentRecord, key: string): boolean {
  const [mark, score] = [readNumber(findMark(record, key)), findScore(record, key)];
  if (key in record.byHand || mark === undefined || score === undefined || mark === score)
    return false;
  const before = record.reported?.[key];
  return before !== ((record.reported ??= {})[key] = `${mark} ${score}`);
}
