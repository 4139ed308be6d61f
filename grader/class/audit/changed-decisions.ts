/** A run applies only its own columns' decisions, so it reminds the instructor about the others. */
import type { Decisions } from '../people/decisions.ts';
import { appliesTo, type TableColumn } from '../term/find-overrides.ts';
import { digestOf } from '../ledger/ledger.ts';
import type { GradingSession } from '../term/grading-session.ts';
import { relativeToTable } from '../tables/class-files.ts';

function hashRows(decisions: Decisions, column: TableColumn): string {
  const rows = decisions.overrides
    .filter((row) => appliesTo(row, column))
    .map(({ submission, students, due, points, handedIn }) => [
      submission,
      students,
      due,
      points,
      handedIn,
    ]);
  return digestOf(JSON.stringify(rows));
}

/**
 * Records this run's decisions, and lists the other columns whose decisions have changed since they
 * were graded. These need no review, because a script may be about to grade them.
 */
export function noteChangedDecisions(session: GradingSession, decisions: Decisions): string[] {
  const { ledger, files, columns, otherColumns } = session;
  const hashes = (ledger.decisionHashes ??= {});
  const nameEntry = ({ name }: TableColumn): string =>
    `${name} ${relativeToTable(files, files.decisions)}`;
  for (const column of columns) hashes[nameEntry(column)] = hashRows(decisions, column);
  // Ledgers from before 1.7.0 have no hashes, so only later changes can be noticed.
  for (const column of otherColumns) hashes[nameEntry(column)] ??= hashRows(decisions, column);
  return otherColumns
    .filter(({ key }) => ledger.columnKeys.includes(key) && columns.every((own) => own.key !== key))
    .filter((column) => hashes[nameEntry(column)] !== hashRows(decisions, column))
    .map(
      ({ name }) => `! The decisions for ${name} have changed. To apply them, grade ${name} again.`,
    );
}
