/**
 * Joins a download with what earlier runs and the instructor have put into a table. Writes nothing.
 */
import path from 'node:path';
import { UsageError } from '../../engine/base/usage-error.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { Attempt, Download } from '../download/read-hand-ins.ts';
import type { GradeColumn } from '../grading/grade-class.ts';
import type { Journal } from '../grading/journal.ts';
import type { Change } from '../people/changes.ts';
import { listClass, type ClassList, type FindTerms } from '../people/class-list.ts';
import { Decisions, findNamedStudents } from '../people/decisions.ts';
import { findOwners, NO_MEMORY, type Memory, type Owner } from '../people/find-owners.ts';
import { LinePins } from '../people/line-pins.ts';
import { explainRounding, type Roster } from '../people/roster.ts';
import { describeRoster, type Person } from '../people/same-person.ts';
import type { Place } from '../people/teams.ts';
import { quote } from '../submission/items.ts';
import { describeLayout, listKeys, readCells, showKey, type Layout } from '../tables/cells.ts';
import { nameClassFiles, type ClassFiles } from '../tables/class-files.ts';
import { adoptOldTable } from './adopt-old-table.ts';
import {
  createTimeFinder,
  explainExtension,
  findChanges,
  findDecidedTime,
  type TableColumn,
} from './find-changes.ts';
import { createRowReader } from './lateness.ts';
import { readBytes } from './ledger-file.ts';
import { createLedger, type LateRule, type Ledger } from './ledger.ts';
import {
  createFormerFinder,
  linkOwners,
  noteOwners,
  noteTimes,
  placeRecords,
  recallOwners,
  type Records,
} from './link-records.ts';
import { takeRow } from './marks.ts';
import { moveGrades } from './move-grades.ts';
import { readEdits } from './read-edits.ts';
import { isAbsent, isForColumns, recallAttempts } from './recall-attempts.ts';

export type TermRequest = {
  readonly files: ClassFiles;
  /** Undefined if the table has none so far. */
  readonly ledger: Ledger | undefined;
  readonly journal: Journal;
  readonly decisions: Decisions;
  readonly download: Download;
  /** The path of the download. */
  readonly source: string;
  readonly wanted: readonly Lab[];
  readonly columns: readonly (GradeColumn & Pick<TableColumn, 'otherNames'>)[];
  readonly roster?: Roster | undefined;
  /** The column of the roster that gets the scores. Without one, columns are added. */
  readonly column?: number | undefined;
  readonly rule: LateRule;
  /** Only this student's attempts are taken from the download. */
  readonly student?: string | undefined;
};

export type Term = Pick<TermRequest, 'files' | 'journal' | 'column'> & {
  readonly ledger: Ledger;
  list: ClassList;
  /** Which attempt counts can depend on scores: list the class again once they are known. */
  readonly relist: () => ClassList;
  readonly layout: Layout;
  readonly columns: readonly TableColumn[];
  readonly records: Records;
  readonly changes: ReadonlyMap<Place, readonly Change[]>;
  readonly pins: LinePins;
  /** With `--student`, the one who is meant: a teammate is not. */
  readonly picked: readonly Place[] | undefined;
  /** The table as it was found. */
  readonly bytes: Buffer | undefined;
  readonly findRule: (owner: Owner, column: TableColumn) => LateRule;
  /** What the instructor should know before the grading. */
  readonly remarks: readonly string[];
};

/** The key that a column gets if it is added to the roster's. */
export const nameAddedKey = (roster: Roster | undefined, name: string): string =>
  listKeys([...(roster?.header ?? ['student']), name]).at(-1) ?? '';

/** A path as the ledger has it, so that the folder of grades can be moved with its downloads. */
export const fromTable = ({ table }: ClassFiles, file: string): string =>
  path.relative(path.dirname(table), file).split(path.sep).join('/');

/** @throws UsageError */
function pickStudent({ student, download, roster, decisions }: TermRequest) {
  if (student === undefined) return { own: download.attempts, picked: undefined };
  const { owners, people } = findOwners(roster, download.attempts, decisions);
  const rows = people && findNamedStudents(people, student);
  const own = owners.filter(
    ({ row = -1, id, place }) => rows?.includes(row) ?? [id, place].includes(student),
  );
  if (own.length === 0)
    throw new UsageError(
      `${quote(student)} doesn't match exactly one student. Pass a login or ID to --student.`,
    );
  const attempts = new Set(own.flatMap((one) => one.attempts));
  if (attempts.size > 0) return { own: [...attempts], picked: own.map(({ place }) => place) };
  throw new UsageError(`No submission in the download could be matched to ${own[0]?.label}.`);
}

/** A table of 1.1.0 or before, or no table at all. */
function beginLedger(
  request: TermRequest,
  setup: Pick<Term, 'layout' | 'columns' | 'bytes' | 'pins'>,
  people: readonly Person[],
): Ledger {
  const { roster, decisions, journal, column } = request;
  const { layout, columns, bytes, pins } = setup;
  const ledger = createLedger(layout);
  if (column === undefined) ledger.remarks = nameAddedKey(roster, 'remarks');
  if (bytes) readEdits(ledger, bytes, roster?.sheet.encoding);
  const graded = ledger.students.map((one) =>
    columns.some(({ key }) => one.byHand[key]) ? one.person : undefined,
  );
  const memory: Memory = {
    ...NO_MEMORY,
    explainMove: (one) => pins.explainMove(one, graded),
  };
  adoptOldTable(ledger, {
    journal,
    hasTable: ledger.students.length > 0,
    findColumn(name) {
      const lab = LABS.find(({ id }) => id === `lab${/^(?:lab)?(\d)/.exec(name)?.[1]}`)?.id;
      const added =
        lab !== undefined && column === undefined
          ? { lab, key: nameAddedKey(roster, name) }
          : undefined;
      return columns.find((one) => one.name === name) ?? added;
    },
    placeRecords(attempts, isDecided) {
      const [found, records] = [
        findOwners(roster, attempts, isDecided ? decisions : new Decisions(''), memory),
        placeRecords(ledger, people),
      ];
      return { owners: linkOwners(ledger, records, found, people), records };
    },
  });
  return ledger;
}

/** @returns a sentence for each mark in the table that the roster has replaced */
function takeRows(records: Records, roster: Roster | undefined, layout: Layout): string[] {
  return (roster?.rows ?? []).flatMap((cells, row) => {
    const record = records.get(row);
    if (!record) return [];
    const marks = { ...record.byHand };
    return takeRow(record, readCells(layout.roster, cells)).map(
      (key) =>
        `${record.label}: in ${quote(showKey(key))}, the roster's ` +
        `${quote(record.given[key] ?? '')} replaces ${quote(marks[key] ?? '')}.`,
    );
  });
}

/** The ledger, with what a person has changed in the table. @throws UsageError */
function readTable(request: TermRequest) {
  const { files, roster, column } = request;
  const layout = describeLayout(roster, column);
  const people = roster ? describeRoster(roster, column) : [];
  const columns = request.columns.map((one) => ({
    ...one,
    key: layout.roster[column ?? -1] ?? nameAddedKey(roster, one.name),
  }));
  const [bytes, pins] = [readBytes(files.table), new LinePins(files.decisions, roster, people)];
  const ledger = request.ledger ?? beginLedger(request, { layout, columns, bytes, pins }, people);
  if (request.ledger && bytes?.some(Boolean) && !readEdits(ledger, bytes, roster?.sheet.encoding)) {
    const names = [...ledger.layout.ids, ...ledger.layout.name].map((key) => quote(showKey(key)));
    throw new UsageError(
      `${files.table} no longer has any column that identifies students: ${names.join(', ')}. ` +
        'Restore one of them, or move the table elsewhere to regenerate it.',
    );
  }
  return { layout, people, columns, bytes, pins, ledger };
}

/** Finds the students of this download's attempts and the earlier ones. @throws UsageError */
function placeAttempts(
  request: TermRequest,
  { ledger, people, pins }: ReturnType<typeof readTable>,
  records: Records,
) {
  const { files, decisions, roster, wanted } = request;
  const memory: Memory = {
    findOwners: recallOwners(records),
    findFormer: createFormerFinder(records),
    explainMove: (one) => pins.explainMove(one),
  };
  const source = fromTable(files, request.source);
  const { own, picked } = pickStudent(request);
  const columns = request.columns.map(({ name }) => name);
  const attempts = recallAttempts(ledger, {
    attempts: own,
    wanted,
    columns,
    source,
    isWhole: !picked,
  });
  const unlinked = findOwners(roster, attempts, decisions, memory);
  const found = { ...unlinked, owners: linkOwners(ledger, records, unlinked, people) };
  noteOwners(ledger, records, found, attempts);
  const owners = found.owners.map((owner) => ({
    ...owner,
    attempts: owner.attempts.filter((one) => isForColumns(one, columns)),
  }));
  const readRow = roster && createRowReader(roster);
  for (const { row, attempts: some } of owners)
    if (readRow && row !== undefined) noteTimes(some, readRow(row));
  return { memory, attempts, found: { ...found, owners }, picked };
}

const findScore = (journal: Journal, { name, past }: Attempt, column: GradeColumn) =>
  journal.findResult(name, column.name, past?.entries[column.lab]?.jobs[column.name] ?? '')?.score;

/** @throws UsageError */
export function openTerm(request: TermRequest): Term {
  const { files, journal, decisions, roster, column, wanted, rule } = request;
  const table = readTable(request);
  const { layout, people, columns, ledger } = table;
  const moved = moveGrades(ledger.students, columns, layout, roster);
  const records = placeRecords(ledger, people);
  const rounding = roster ? explainRounding(roster) : [];
  const unplaced = new Set(people.flatMap(({ name }, row) => (records.has(row) ? [] : name)));
  const lost = ledger.students.find((one) => one.stranger && unplaced.has(one.person.name));
  if (rounding[0] && lost)
    throw new UsageError(`${lost.label} no longer matches a roster row. ${rounding[0]}`);
  const { memory, attempts, found, picked } = placeAttempts(request, table, records);
  const replaced = takeRows(records, roster, layout);

  const grades = ledger.students.flatMap((one) => one.grades);
  const names = new Set([...columns.map(({ name }) => name), ...grades.map((one) => one.column)]);
  const isOwnFile = files.decisions === nameClassFiles(files.table).decisions;
  const changes = findChanges(decisions, columns, isOwnFile && names.size === 1, found, memory);
  ledger.decisions = decisions.isEmpty ? undefined : fromTable(files, files.decisions);
  const findRule: Term['findRule'] = ({ place, attempts: own }, { name }) => {
    const saved = records.get(place)?.grades.find((one) => one.column === name)?.rule;
    return saved && own.every(isAbsent) ? saved : { ...rule, due: rule.due ?? saved?.due };
  };
  const findTerms: FindTerms = (owner, lab) => {
    const own = columns.filter((one) => one.lab === lab.id);
    const lines = changes.get(owner.place) ?? [];
    const ownDue = findDecidedTime(lines, own, 'due');
    const findTime = createTimeFinder(owner.attempts, lab, lines, own);
    const findScores = (attempt: Attempt) => own.map((one) => findScore(journal, attempt, one));
    return { ...(own[0] && findRule(owner, own[0])), ownDue, findTime, findScores };
  };
  const relist = () => listClass({ ...request.download, attempts }, wanted, found, findTerms);
  const term = { ...table, files, column, changes, list: relist() };
  const remarks = [
    ...rounding,
    ...moved,
    ...(request.ledger ? replaced : []),
    ...explainDeadlines(request, term),
  ];
  return { ...term, journal, relist, records, findRule, picked, remarks };
}

/** Names the deadlines in the decisions that are unclear, or have no effect. @throws UsageError */
function explainDeadlines(
  { rule }: TermRequest,
  { list, columns, changes, ledger }: Pick<Term, 'list' | 'columns' | 'changes' | 'ledger'>,
): string[] {
  const grades = ledger.students.flatMap((one) => one.grades);
  const present = list.students.filter(({ attempts }) => !attempts.every(isAbsent));
  const hasDue = present.some(({ place }) => changes.get(place)?.some(({ due }) => due));
  if (rule.late === undefined)
    return hasDue
      ? ['The decisions file has an extension, but it has no effect on scores without --late.']
      : [];
  return present.flatMap(({ place, times }) =>
    (changes.get(place) ?? []).flatMap((line) =>
      columns.flatMap((one) => explainExtension(line, one, rule.due, grades, times.get(one.lab))),
    ),
  );
}
