/** Recognizes a gradebook's columns after their titles, settings or positions have changed. */
import { addTo } from './people.ts';
import { isPointsPossible, type Roster } from './roster.ts';
import { listKeys, showKey } from './cells.ts';
import { findTitle } from './gradebook-column.ts';

/** Maps a column's earlier key to its key in the current export. */
export type ColumnPairs = ReadonlyMap<string, string>;

/** Outside Canvas, a number in parentheses is part of the title, as in `Quiz (2)`. */
const isCanvasExport = ({ rows, header, columns }: Roster): boolean =>
  rows.some(isPointsPossible) ||
  (columns.Canvas !== undefined && header.some((name) => /^SIS /i.test(name)));

/** Returns the platform's ID for a column, or else its title without the settings. */
function identify(key: string, isCanvas: boolean): string {
  const header = showKey(key);
  const [, id] = (isCanvas ? /\((\d+)\)$/ : /\|(\d+)$/).exec(header) ?? [];
  if (id !== undefined) return `ID ${id}`;
  return /\(\d+\)$|\[[^:]*\]$/.test(header) ? header.toLowerCase() : findTitle(header);
}

export const hasColumnId = (key: string, roster: Roster): boolean =>
  identify(key, isCanvasExport(roster)).startsWith('ID ');

/** The headers under which Brightspace and Moodle import grades. Canvas and Blackboard use IDs. */
const IMPORTED_GRADE = new RegExp(
  String.raw`( (Points Grade|Grade Symbol|Text Grade)|^Adjusted Final Grade \w+)( <.*>)?$|` +
    String.raw`<[^<>]*MaxPoints[^<>]*>$| \((Real|Percentage|Letter|Feedback)\)$`,
);

/** Whether a platform would import this column of its gradebook export as grades. */
export const isImportedGrade = (key: string, roster: Roster): boolean =>
  hasColumnId(key, roster) ||
  IMPORTED_GRADE.test(showKey(key)) ||
  (isCanvasExport(roster) && showKey(key).startsWith('Override '));

/**
 * Finds earlier columns in a new export. Omits a column that is missing or can't be told apart from
 * a different one.
 * @param lastKeys the columns of the previous export
 * @param olderKeys columns that only earlier exports had, the most recent first
 */
export function pairColumns(
  lastKeys: readonly string[],
  olderKeys: readonly string[],
  roster: Roster | undefined,
): ColumnPairs {
  const pairs = new Map<string, string>();
  if (!roster) return pairs;
  const isCanvas = isCanvasExport(roster);
  const group = (keys: readonly string[]): Map<string, string[]> => {
    const groups = new Map<string, string[]>();
    for (const key of keys) addTo(groups, identify(key, isCanvas), key);
    return groups;
  };
  const [before, now] = [group(lastKeys), group(listKeys(roster.header))];
  const taken = new Set<string>();
  for (const old of new Set([...lastKeys, ...olderKeys])) {
    const identity = identify(old, isCanvas);
    const [namesakes = [], candidates = []] = [before.get(identity), now.get(identity)];
    // If several columns share an identity, only an unchanged header is good enough.
    const isShared = namesakes.length > 1 || candidates.length > 1;
    const [key, rival] = candidates.filter((one) => !isShared || showKey(one) === showKey(old));
    if (key === undefined || rival !== undefined || taken.has(key)) continue;
    pairs.set(old, key);
    taken.add(key);
  }
  return pairs;
}
