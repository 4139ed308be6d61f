/** Chooses the gradebook column that a run fills, without ever guessing a remembered one. */
import { describeLostColumn } from '../../../class/audit/audit-columns.ts';
import type { Roster } from '../../../class/tables/roster.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { showKey } from '../../../class/tables/cells.ts';
import {
  findGradebookColumn,
  findNamedColumns,
  isSameName,
  matchGradebookColumns,
} from '../../../class/tables/gradebook-column.ts';
import { isOverlapping, type GradeItem } from '../../../class/term/grade-items.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { locateItem, type ItemQuery, type KnownTable } from './find-grade-item.ts';

/** Returns the index of the column that an earlier run filled. @throws UsageError */
export function requireColumn(item: GradeItem, roster: Roster, table: KnownTable): number {
  const index = locateItem(item, table);
  if (index !== undefined) return index;
  throw new UsageError(describeLostColumn(item, roster.file));
}

/** Whether `typed` selected the item's column before, or would have. */
function isFormerName(typed: string, item: GradeItem, { lastHeader }: KnownTable): boolean {
  if (item.column === undefined) return false;
  const header = showKey(item.columnKey);
  const headers = lastHeader.includes(header) ? lastHeader : [...lastHeader, header];
  const [index = -1, other] = matchGradebookColumns(headers, typed);
  return isSameName(typed, item.column) || (other === undefined && headers[index] === header);
}

/**
 * Returns the index of the column that `--column` selects. A name that selected an assignment's
 * column before still means that column, whichever columns now begin with the same words.
 * @throws UsageError
 */
export function findTypedColumn(
  typed: string,
  { lab, target }: Pick<ItemQuery, 'lab' | 'target'>,
  table: KnownTable,
): number | undefined {
  const { roster, items } = table;
  if (!roster) return undefined;
  const item = items.find(
    (one) =>
      one.lab === lab && isOverlapping(target, one.target) && isFormerName(typed, one, table),
  );
  if (!item) return findGradebookColumn(roster, typed);
  const named = findNamedColumns(roster.header, typed);
  const own = locateItem(item, table);
  if (named.length === 0 || named.some((index) => index === own))
    return requireColumn(item, roster, table);
  const isFullHeader = roster.header.some((name) => isSameName(name, typed));
  if (own === undefined || isFullHeader) return findGradebookColumn(roster, typed);
  const [now, other] = [own, named[0]].map((index = -1) => quote(roster.header[index] ?? ''));
  throw new UsageError(
    `--column ${quote(typed)} selected the column that is now ${now}, but it also matches ` +
      `${other}. Pass the full header of the column that you mean.`,
  );
}
