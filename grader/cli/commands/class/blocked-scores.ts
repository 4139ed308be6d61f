/** Asks about the gradebook values that block scores, and replaces them for `--overwrite`. */
import { isEarlyZero } from '../../../class/audit/audit-cells.ts';
import type { AuditedCell } from '../../../class/audit/read-cells.ts';
import type { Ledger } from '../../../class/ledger/ledger.ts';
import { readNumber, showKey } from '../../../class/tables/cells.ts';
import { stripStatus } from '../../../class/tables/statuses.ts';
import type { GradingSession } from '../../../class/term/grading-session.ts';
import { overwriteAskedValues } from '../../../class/term/manual-grades.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { listSection, type NamedFiles } from './summary.ts';

const isNumeric = ({ key, text }: AuditedCell): boolean =>
  readNumber(stripStatus(key, text)) !== undefined;

const describeCell = (cell: AuditedCell): string =>
  `${cell.record.label}: ${quote(cell.text)} in ${quote(showKey(cell.key))}, instead of ` +
  `${cell.score}${isEarlyZero(cell) ? ' (the zero may be for missing work)' : ''}`;

/** Lists every blocked score, however many there are, since `--overwrite` replaces them all. */
export function askAboutBlocked(
  blocked: readonly AuditedCell[],
  { selectedKeys }: GradingSession,
  named: NamedFiles,
): string[] {
  if (blocked.length === 0) return [];
  const title = `? Existing gradebook values block ${formatCount(blocked.length, 'score')}`;
  const hasZeros = blocked.some(isEarlyZero);
  const advice = [
    // Added to a command with `--student`, the flag would replace that student's grade instead.
    !selectedKeys &&
      blocked.some(isNumeric) &&
      'To replace all of these numbers, rerun the command with --overwrite.',
    "To replace one value, grade that student's download with --overwrite --student LOGIN.",
    hasZeros &&
      'To keep a zero for missing work, add a row with "to 0" under "points" to ' +
        `${named.decisions}.`,
    !blocked.every(isEarlyZero) &&
      `To keep ${hasZeros ? 'the other' : 'these'} values, rerun the command without --overwrite.`,
    !blocked.every(isNumeric) &&
      "If a text is only the platform's status, clear those cells in the roster file.",
  ];
  return [
    ...listSection(title, blocked.map(describeCell), '', Infinity),
    ...advice.flatMap((line) => (line ? `  ${line}` : [])),
  ];
}

/** Remembers the numbers that this run asks about, in place of those of the previous run. */
export function saveAskedValues({ students }: Ledger, blocked: readonly AuditedCell[]): void {
  for (const record of students) delete record.askedValues;
  for (const { record, key, text } of blocked.filter(isNumeric))
    (record.askedValues ??= {})[key] = text;
}

/** Implements `--overwrite` without `--student`. @throws UsageError if nothing was asked */
export function overwriteBlockingValues({ students }: Ledger): void {
  // Until the import, the command that has replaced the values can be repeated.
  const hasValues = students.some(
    ({ askedValues, overwritten }) => Object.keys({ ...askedValues, ...overwritten }).length > 0,
  );
  if (!hasValues)
    throw new UsageError(
      '--overwrite replaces only the numbers that the previous run asked about, and there are ' +
        "none. Rerun the command without it. To replace one student's manual grade, pass " +
        '--overwrite --student LOGIN.',
    );
  for (const record of students) overwriteAskedValues(record);
}
