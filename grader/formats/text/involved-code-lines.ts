import type { InvolvedFunction } from '../../engine/recording/involved-functions.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** About three rows of an 80-column terminal. */
const MAX_LENGTH = 228;
/** Only the first functions get a location, which leaves room for the names of more. */
const MAX_LOCATED = 2;

/**
 * Names the functions that ran in a failure. A report ends with this, because its code excerpts
 * have usually scrolled off the screen.
 */
export function involvedCodeLines(
  functions: readonly InvolvedFunction[],
  hasHints: boolean,
  { width }: TerminalStyle,
): string[] {
  const names = functions.map(({ name, file, line }, i) => {
    const place = `${file.split('/').at(-1)}:${line}`;
    return name === '' ? place : i < MAX_LOCATED ? `${name} (${place})` : name;
  });
  const format = (count: number): string => {
    const more = count < names.length ? ` and ${names.length - count} more` : '';
    const hint = hasHints ? ' Stuck? npm run hint' : '';
    return `Code in this failure: ${names.slice(0, count).join(', ')}${more}.${hint}`;
  };
  let count = names.length;
  while (count > 1 && format(count).length > MAX_LENGTH) count--;
  return count === 0 ? [] : wrapText(format(count), width);
}
