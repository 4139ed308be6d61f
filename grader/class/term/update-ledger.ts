/** Brings the ledger up to date with this run's gradebook columns, roster and submissions. */
import { UsageError } from '../../util/usage-error.ts';
import type { Attempt } from '../download/attempt.ts';
import { findNamedStudents } from '../people/decisions.ts';
import { findOwners, type MatchHistory, type Owner, type Owners } from '../people/find-owners.ts';
import { warnAboutRoundedIds, type Roster } from '../tables/roster.ts';
import { quote } from '../../uploads/submission/items.ts';
import { readCells, showKey, type Layout } from '../tables/cells.ts';
import { hasOwnDecisions, relativeToTable } from '../tables/class-files.ts';
import { placeColumns, type PlacedColumns } from './place-columns.ts';
import { createRosterTimesReader } from '../download/lateness.ts';
import type { Ledger } from '../ledger/ledger.ts';
import {
  createDroppedFinder,
  linkOwners,
  saveOwners,
  saveRosterTimes,
  indexRecords,
  createOwnerFinder,
  type Records,
} from './link-records.ts';
import { applyRosterRow } from './manual-grades.ts';
import { isForGradeItems, mergeAttempts } from '../download/merge-attempts.ts';
import type { GradingSession, SessionRequest } from './grading-session.ts';
import type { Table } from './read-table.ts';

type MatchedAttempts = Pick<GradingSession, 'selectedKeys'> & {
  readonly attempts: Attempt[];
  readonly matches: Owners;
  readonly history: MatchHistory;
};

type LedgerUpdate = Pick<GradingSession, 'records' | 'remarks'> & {
  readonly placed: PlacedColumns;
  readonly matched: MatchedAttempts;
};

/**
 * Returns the warnings about IDs that a spreadsheet may have rounded.
 * @throws UsageError if that has separated a student from their saved record
 */
function checkRoundedIds(
  roster: Roster | undefined,
  { ledger, people }: Table,
  records: Records,
): string[] {
  const warnings = roster ? warnAboutRoundedIds(roster) : [];
  // If a spreadsheet rounded a student's ID, their roster row looks like a new student, and their
  // saved record no longer matches any row.
  const newNames = new Set(people.flatMap(({ name }, row) => (records.has(row) ? [] : name)));
  const unmatched = ledger.students.find(
    ({ offRosterKey, person }) => offRosterKey && newNames.has(person.name),
  );
  if (warnings[0] && unmatched)
    throw new UsageError(`${unmatched.label} no longer matches a roster row. ${warnings[0]}`);
  return warnings;
}

function selectStudent({ student, download, roster, decisions }: SessionRequest) {
  if (student === undefined) return { attempts: download.attempts, selectedKeys: undefined };
  const { owners, people } = findOwners(roster, download.attempts, decisions);
  const rows = people && findNamedStudents(people, student);
  const selected = owners.filter(
    ({ row = -1, id, studentKey }) => rows?.includes(row) ?? [id, studentKey].includes(student),
  );
  if (selected.length === 0)
    throw new UsageError(
      `${quote(student)} doesn't match exactly one student. Pass a login or ID to --student.`,
    );
  const attempts = new Set(selected.flatMap((owner) => owner.attempts));
  if (attempts.size > 0)
    return { attempts: [...attempts], selectedKeys: selected.map(({ studentKey }) => studentKey) };
  throw new UsageError(`No submission in the download could be matched to ${selected[0]?.label}.`);
}

/** Saves the times in each student's roster row with that student's attempts. */
function saveTimesFromRoster(roster: Roster, owners: readonly Owner[]): void {
  const readTimes = createRosterTimesReader(roster);
  for (const { row, attempts } of owners)
    if (row !== undefined) saveRosterTimes(attempts, readTimes(row));
}

/** Matches current and earlier attempts to students. @throws UsageError */
function matchAttempts(
  request: SessionRequest,
  { ledger, people, linePins }: Table,
  records: Records,
): MatchedAttempts {
  const { files, decisions, roster, labsToGrade } = request;
  const history: MatchHistory = {
    findPreviousOwners: createOwnerFinder(records),
    findDropped: createDroppedFinder(records),
    checkRosterLine: (row) => linePins.checkRosterLine(row),
  };

  const { attempts: selected, selectedKeys } = selectStudent(request);
  const gradeItems = request.columns.map(({ name }) => name);
  const attempts = mergeAttempts(ledger, {
    attempts: selected,
    labsToGrade,
    gradeItems,
    downloadPath: relativeToTable(files, request.source),
    isWholeClass: !selectedKeys,
  });

  const unlinked = findOwners(roster, attempts, decisions, history);
  const matches = { ...unlinked, owners: linkOwners(ledger, records, unlinked, people) };
  saveOwners(ledger, records, matches, attempts);

  const owners = matches.owners.map((owner) => ({
    ...owner,
    attempts: owner.attempts.filter((attempt) => isForGradeItems(attempt, gradeItems)),
  }));
  if (roster) saveTimesFromRoster(roster, owners);
  return { history, attempts, matches: { ...matches, owners }, selectedKeys };
}

/**
 * Copies roster rows into student records.
 * @returns a message for each manual grade that was overwritten by a value from the roster
 */
function applyRosterRows(records: Records, roster: Roster | undefined, layout: Layout): string[] {
  return (roster?.rows ?? []).flatMap((cells, row) => {
    const record = records.get(row);
    if (!record) return [];
    const oldGrades = { ...record.manualEdits };
    return applyRosterRow(record, readCells(layout.roster, cells), layout.roster).map(
      (key) =>
        `${record.label}: in ${quote(showKey(key))}, the roster's ` +
        `${quote(record.rosterRow[key] ?? '')} replaces ${quote(oldGrades[key] ?? '')}.`,
    );
  });
}

function saveDecisionsPath(ledger: Ledger, { files, decisions }: SessionRequest): void {
  const isNeeded = !decisions.isEmpty || !hasOwnDecisions(files);
  ledger.decisionsPath = isNeeded ? relativeToTable(files, files.decisions) : undefined;
  ledger.hasNoDecisions = (isNeeded && decisions.isEmpty) || undefined;
}

/** Changes `table.ledger` in place. @throws UsageError */
export function updateLedger(request: SessionRequest, table: Table): LedgerUpdate {
  const { roster, items, title } = request;
  const { ledger, layout, columns, people } = table;
  const placed = placeColumns({ ledger, layout, columns, roster, items, title });
  const records = indexRecords(ledger, people);
  const idWarnings = checkRoundedIds(roster, table, records);
  const matched = matchAttempts(request, table, records);
  const replacedNotes = applyRosterRows(records, roster, layout);
  saveDecisionsPath(ledger, request);
  const remarks = [...idWarnings, ...placed.notes, ...(request.ledger ? replacedNotes : [])];
  return { placed, records, matched, remarks };
}
