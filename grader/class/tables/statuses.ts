/** Reads the statuses that platforms export in place of a grade, or around one. */
import { isSameCell } from './cells.ts';

const STATUS = /^(needs (grading|marking)|in progress)$/i;
const WITH_SCORE = /^(\p{L}[^\d()]*?)\s*\(\s*(-?\d+(?:[.,]\d+)?)\s*\)$/u;

/** Whether a cell is empty, or has Moodle's or Blackboard's placeholder for "no grade". */
export const isPlaceholder = (text: string): boolean => /^[-–—]?$/.test(text) || STATUS.test(text);

/**
 * Returns the score in a status such as `Needs Grading(7.00)`, and any other cell unchanged.
 * Blackboard translates its statuses, so any words count as a status in one of its columns.
 */
export function stripStatus(key: string, text = ''): string {
  const [, words = '', score] = WITH_SCORE.exec(text) ?? [];
  return score !== undefined && (STATUS.test(words) || /\|\d+$/.test(key)) ? score : text;
}

/** Whether two cells of a column show the same grade, or both show none. */
export const isSameGrade = (key: string, one = '', other = ''): boolean =>
  isSameCell(stripStatus(key, one), stripStatus(key, other)) || [one, other].every(isPlaceholder);
