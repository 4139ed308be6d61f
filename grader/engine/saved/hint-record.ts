/** Records how many hints the student has seen for each failure. */
import { addToRecord, readRecord } from './record-file.ts';

/** One line per hint shown, such as `3a-one-vote one-vote 2`. */
const RECORD = 'hints.txt';

/** Records and returns the number of the next hint, from 1 to `of`, wrapping around. */
export function takeNextHint(scenario: string, rule: string, of: number): number {
  const name = `${scenario} ${rule} `;
  const last = readRecord(RECORD, /^\S+ \S+ \d+$/).findLast((line) => line.startsWith(name)) ?? '';
  const next = (Number(last.slice(name.length)) % of) + 1;
  addToRecord(RECORD, [`${name}${next}`]);
  return next;
}
