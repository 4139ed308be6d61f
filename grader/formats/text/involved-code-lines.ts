import type { InvolvedFunction } from '../../engine/recording/involved-functions.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

const MAX_ROWS = 3;
const SEE_MORE = 'Replay with --code for more.';
const STUCK = 'Stuck? npm run hint';
/** Only the first functions get a location, which leaves room for the names of more. */
const MAX_LOCATED = 2;

/**
 * Names the functions nearest to a failure. A report ends with this, because its code excerpts
 * have usually scrolled off the screen.
 */
export function involvedCodeLines(
  functions: readonly InvolvedFunction[],
  { hasHints, isRecorded }: { readonly hasHints: boolean; readonly isRecorded: boolean },
  { width, yellow }: TerminalStyle,
): string[] {
  const names = functions.map(({ name, file, line }, i) => {
    const place = `${file.split('/').at(-1)}:${line}`;
    return name === '' ? place : i < MAX_LOCATED ? `${name} (${place})` : name;
  });
  const seeMore = isRecorded ? ` ${SEE_MORE}` : '';
  const format = (count: number): string[] => {
    const more = count < names.length ? ` and ${names.length - count} more` : '';
    const rows = wrapText(
      `Code in this failure: ${names.slice(0, count).join(', ')}${more}.${seeMore}`,
      width,
    );
    if (!hasHints) return rows;
    const last = `${rows.at(-1)} ${STUCK}`;
    return last.length <= width ? [...rows.slice(0, -1), last] : [...rows, STUCK];
  };
  let count = Math.min(names.length, width);
  while (count > 1 && format(count).length > MAX_ROWS) count--;
  return count === 0 ? [] : format(count).map(yellow);
}
