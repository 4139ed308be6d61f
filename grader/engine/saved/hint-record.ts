/** How many hints a student has read about each failure. */
import { addToRecord, readRecord } from './record-file.ts';

/** A line for each hint that was shown: `3a-one-vote one-vote 2`. */
const RECORD = 'hints.txt';

/** Counts one more hint, of so many; after the last one the first comes again. */
export function takeNextHint(scenario: string, rule: string, of: number): number {
  const name = `${scenario} ${rule} `;
  const last = readRecord(RECORD, /^\S+ \S+ \d+$/).findLast((line) => line.startsWith(name)) ?? '';
  const next = (Number(last.slice(name.length)) % of) + 1;
  addToRecord(RECORD, [`${name}${next}`]);
  return next;
}
