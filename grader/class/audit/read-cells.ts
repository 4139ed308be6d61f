/**
 * Lines up each cell of a finished table with the export, the previous table and the score.
 * It parses the table's bytes, so that it sees what an import would see.
 */
import iconv from 'iconv-lite';
import { isPointsPossible } from '../people/roster.ts';
import { readCell, readNumber } from '../tables/cells.ts';
import { splitCsv } from '../tables/csv.ts';
import type { StudentRecord } from '../term/ledger.ts';
import type { GradingSession } from '../term/open-session.ts';
import type { RowSnapshot } from '../term/table-snapshot.ts';
import type { WrittenTable } from '../term/table-writer.ts';

export type AuditedCell = {
  readonly record: StudentRecord;
  readonly key: string;
  readonly text: string;
  /** The cell in this run's export. Undefined if the export lacks the row or the column. */
  readonly exported: string | undefined;
  /**
   * The cell in the previous table. Undefined if that table lacked the row or the column. After a
   * different Moodle worksheet, it's the score that this worksheet had, if the cell shows a score.
   */
  readonly previous: string | undefined;
  readonly score: number | undefined;
  /** The score that the same assignment had before this run. */
  readonly oldScore: number | undefined;
  /** The student's state before this run, and the key that the column had in it. */
  readonly old: RowSnapshot | undefined;
  readonly oldKey: string;
};

export type AuditedTable = {
  readonly keys: readonly string[];
  readonly cells: readonly AuditedCell[];
};

/** Returns the rows below the header. */
function parseRows(
  { list: { roster }, column }: GradingSession,
  bytes: Buffer,
): (readonly string[])[] {
  if (!roster || column === undefined)
    return Array.from(splitCsv(bytes.toString(), ','), ({ cells }) => cells).slice(1);
  const { encoding, separator } = roster.sheet;
  const lines = [...splitCsv(iconv.decode(bytes, encoding), separator)];
  return roster.places.map((i) => lines[i]?.cells ?? []);
}

/** Lists the cells that have or had any content, apart from names, IDs and remarks. */
export function readAuditedTable(session: GradingSession, table: WrittenTable): AuditedTable {
  const { list, layout, before, pairs, records, column } = session;
  const [{ keys }, rows] = [table, parseRows(session, table.bytes)];
  const oldKeys = new Map([...pairs].map(([old, key]) => [key, old]));
  const rosterRows = new Map(
    [...records].map(([row, record]) => [
      record,
      list.roster?.rows[typeof row === 'number' ? row : -1],
    ]),
  );
  const skipped = new Set([...layout.ids, ...layout.name, column === undefined && keys.at(-1)]);
  const lastKeys = new Set(before.columnKeys);
  const cells = table.records.flatMap((record, row) => {
    const [rosterRow, old] = [rosterRows.get(record), before.rows.get(record)];
    if (rosterRow && isPointsPossible(rosterRow)) return [];
    return keys.flatMap((key, i) => {
      // A row without a roster row may show the submitter's name in any column.
      const text = readCell(rows[row]?.[i]);
      if (skipped.has(key) || (!rosterRow && i < layout.roster.length && text === record.id))
        return [];
      const oldKey = oldKeys.get(key) ?? key;
      const exported = rosterRow && i < rosterRow.length ? readCell(rosterRow[i]) : undefined;
      const { score, gradeItem } =
        record.grades.findLast((one) => one.columnKey === key && one.score !== undefined) ?? {};
      const oldScore = old?.grades.find((grade) => grade.gradeItem === gradeItem)?.score;
      let previous = old?.cells && lastKeys.has(oldKey) ? (old.cells[oldKey] ?? '') : undefined;
      if (session.isNewWorksheet && i < layout.roster.length)
        previous = readNumber(text) === score ? oldScore?.toString() : undefined;
      const isEmpty =
        !text && !exported && !previous && score === undefined && !old?.manualEdits[oldKey];
      return isEmpty ? [] : { record, key, text, exported, previous, score, oldScore, old, oldKey };
    });
  });
  return { keys, cells };
}
