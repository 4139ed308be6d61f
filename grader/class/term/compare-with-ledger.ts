/** Measures how far a table is from the one that a ledger describes. */
import { UsageError } from '../../util/usage-error.ts';
import { isSameCell, readNumber, type Cells } from '../tables/cells.ts';
import { decodeTable } from '../tables/read-sheet.ts';
import { digestOf, type Ledger, type StudentRecord } from '../ledger/ledger.ts';
import { readEdits } from './read-edits.ts';

export type Comparison = {
  readonly ledger: Ledger;
  /** The ledger, with the table's differences recorded as edits. */
  readonly edited: Ledger;
  /** The number of cells, rows and columns that differ, or Infinity if they can't be compared. */
  readonly distance: number;
};

/** Whether a manual grade was cleared to get the score instead, which is no sign of a restore. */
const wasUnblocked = ({ savedRow, grades }: StudentRecord, key: string, old = ''): boolean =>
  !savedRow[key] &&
  grades.some(
    ({ columnKey, score }) => columnKey === key && score !== undefined && score !== readNumber(old),
  );

/** Counts a student's changed cells. A row that was added or removed counts as one change. */
function countRowChanges(
  record: StudentRecord,
  oldRow: Cells | undefined,
  keys: readonly string[],
): number {
  const { savedRow } = record;
  // `readEdits` replaces the saved row of every student who is still in the table.
  if (!oldRow || oldRow === savedRow) return Math.min(1, Object.keys(savedRow).length);
  return keys.filter(
    (key) => !isSameCell(oldRow[key], savedRow[key]) && !wasUnblocked(record, key, oldRow[key]),
  ).length;
}

export function compareWithLedger(
  ledger: Ledger,
  bytes: Buffer,
  encoding: string | undefined,
): Comparison {
  if (ledger.tableDigest === digestOf(bytes)) return { ledger, edited: ledger, distance: 0 };
  const edited = structuredClone(ledger);
  const oldRows = edited.students.map(({ savedRow }) => savedRow);
  try {
    const { text } = decodeTable(bytes, 'the table', encoding);
    if (!readEdits(edited, text)) return { ledger, edited, distance: Infinity };
  } catch (error) {
    if (error instanceof UsageError) return { ledger, edited, distance: Infinity };
    throw error;
  }

  const shared = edited.columnKeys.filter((key) => ledger.columnKeys.includes(key));
  const identifying = new Set([...ledger.layout.ids, ...ledger.layout.name]);
  const keys = shared.filter((key) => !identifying.has(key));
  let distance = ledger.columnKeys.length + edited.columnKeys.length - 2 * shared.length;
  for (const [i, record] of edited.students.entries())
    distance += countRowChanges(record, oldRows[i], keys);
  return { ledger, edited, distance };
}
