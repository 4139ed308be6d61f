/**
 * Matches each `Change` (an extension, submission time or score adjustment in the instructor's
 * decisions file) to students and columns. A `Place` identifies a student, usually by roster row,
 * but `change.place` is a location in the file, such as "Line 3 of grades.decisions.csv".
 */
import { UsageError } from '../../engine/base/usage-error.ts';
import type { Lab } from '../../labs/index.ts';
import { parseMoment, toInstant, type Moment } from '../download/parse-time.ts';
import type { Attempt } from '../download/read-hand-ins.ts';
import type { GradeColumn } from '../grading/grade-class.ts';
import { simplifyColumn, type Change } from '../people/changes.ts';
import { findDecidedStudents, listDecidedNames, type Decisions } from '../people/decisions.ts';
import { listNames, type Memory, type Owners } from '../people/find-owners.ts';
import { addTo } from '../people/people.ts';
import { normalizeId } from '../people/spelling.ts';
import type { Place } from '../people/teams.ts';
import { quote } from '../submission/items.ts';
import { isBefore, type Lateness } from './lateness.ts';
import type { SavedGrade } from './ledger.ts';
import { digestProgram } from './recall-attempts.ts';

export type TableColumn = GradeColumn & {
  /** The column's key in the table (see `listKeys`). */
  readonly key: string;
  /** Other names that a decision can use for the column, such as its gradebook title. */
  readonly otherNames: readonly string[];
};

/**
 * Whether a decision applies to a column. An extension for a lab covers all its parts, but a score
 * adjustment must name the exact column so that it isn't applied twice.
 */
export function appliesTo(
  change: Change,
  column: TableColumn,
  isExact = Boolean(change.points),
): boolean {
  const { lab, typedLab } = change;
  // A class may renumber labs: `lab2`, as typed, is our lab ID, not a gradebook's "Lab 2" column.
  const namesOtherLab = /^lab\d/.test(typedLab) && !typedLab.startsWith(column.lab);
  return [
    '',
    column.name,
    ...column.otherNames.filter((name) => !namesOtherLab || name === typedLab),
    ...(isExact ? [] : [column.lab, ...column.name.split('+')]),
  ].some((name) => simplifyColumn(name) === lab);
}

function findPlaces(change: Change, { people, owners }: Owners, memory: Memory): Place[] {
  const moveError = memory.explainMove(change);
  if (moveError) throw new UsageError(moveError);
  if (people) return findDecidedStudents(people, change, memory.findFormer);
  return listDecidedNames(change).map((name) => {
    const [owner, secondMatch] = owners.filter(({ id, place }) =>
      [id, String(place)].some((key) => normalizeId(key) === normalizeId(name)),
    );
    if (owner && !secondMatch) return owner.place;
    throw new UsageError(
      `${change.place}: ${quote(name)} doesn't match exactly one student in the table.`,
    );
  });
}

/**
 * Returns the decisions that apply to this run's columns, grouped by student.
 * @param isOnlyColumn whether a row with an empty `lab` can only mean this run's column
 * @throws UsageError
 */
export function findChanges(
  decisions: Decisions,
  columns: readonly TableColumn[],
  isOnlyColumn: boolean,
  owners: Owners,
  memory: Memory,
): Map<Place, Change[]> {
  const changes = new Map<Place, Change[]>();
  const ignoredLabs = new Set<string>();
  for (const change of decisions.changes) {
    if (change.lab === '' && !isOnlyColumn)
      throw new UsageError(
        `${change.place} could apply to several labs. Under "lab", enter a column such as ` +
          `${columns[0]?.name}.`,
      );
    const partialMatch = columns.find((column) => appliesTo(change, column, false));
    if (columns.some((column) => appliesTo(change, column)))
      for (const place of findPlaces(change, owners, memory)) addTo(changes, place, change);
    else if (!partialMatch) ignoredLabs.add(quote(change.lab));
    else
      decisions.remarks.push(
        `${change.place} was ignored: a score adjustment must name a single column. To apply ` +
          `it to this run, enter ${partialMatch.name} under "lab".`,
      );
  }
  const names = columns.map(({ name }) => name).join(', ');
  if (ignoredLabs.size > 0)
    decisions.remarks.push(
      `This run grades ${names}, so it ignores the decisions for ${[...ignoredLabs].join(', ')}.`,
    );
  return changes;
}

/**
 * Checks an extension that names a whole lab, for a student who missed this column's deadline. If
 * it also extends the deadline of a different column of the lab, it's ambiguous: returns a warning.
 * @throws UsageError if that other deadline is the later one, and so probably the one intended
 */
export function explainExtension(
  change: Change,
  column: TableColumn,
  due: Moment | undefined,
  grades: readonly SavedGrade[],
  { moment }: Partial<Lateness> = {},
): string[] {
  const newDue = change.due;
  if (!newDue || !due || !moment || !isBefore(due, moment)) return [];
  if (change.lab !== column.lab || column.name === column.lab) return [];
  if (change.typedLab !== column.lab && appliesTo(change, column, true)) return [];
  const otherDues = grades
    .filter((grade) => grade.lab === column.lab && grade.column !== column.name)
    .flatMap(({ rule }) => rule.due ?? [])
    .filter((other) => other.time !== due.time && isBefore(other, newDue) && isBefore(due, newDue));
  const message = `${change.place} could apply to several deadlines. Under "lab", enter a column.`;
  if (otherDues.some((other) => isBefore(due, other))) throw new UsageError(message);
  return otherDues.length > 0 ? [message] : [];
}

/**
 * Returns a lookup for the `handed in` time that the decisions file gives an attempt. A row that
 * names a submission applies only to it. A general row, which names only the student, applies if
 * all their undated attempts have the same code; otherwise a late one could pass as on time.
 */
export function createTimeFinder(
  attempts: readonly Attempt[],
  lab: Lab,
  changes: readonly Change[],
  columns: readonly TableColumn[],
): (attempt: Attempt) => Moment | undefined {
  const timed = changes.filter(({ handedIn }) => handedIn);
  const general = timed.filter(({ submission, students }) => ['', students].includes(submission));
  const ownRows = (attempt: Attempt): Change[] =>
    timed.filter((row) => !general.includes(row) && listNames(attempt).includes(row.submission));
  const needsTime = (attempt: Attempt): boolean =>
    attempt.read.labs[lab.id] !== undefined &&
    attempt.isLate !== false &&
    !(attempt.moment ?? parseMoment(attempt.past?.entries[lab.id]?.listed?.time ?? '')) &&
    ownRows(attempt).length === 0;
  const untimed = general.length > 0 ? attempts.filter(needsTime) : [];
  const isUnambiguous = new Set(untimed.map((attempt) => digestProgram(attempt, lab))).size < 2;
  return (attempt) => {
    const rows = ownRows(attempt);
    const applicable = rows.length === 0 && isUnambiguous ? general : rows;
    return findDecidedTime(applicable, columns, 'handedIn');
  };
}

/** Returns the time that `changes` set for all of `columns`. @throws UsageError on a conflict */
export function findDecidedTime(
  changes: readonly Change[],
  columns: readonly TableColumn[],
  field: 'due' | 'handedIn',
): Moment | undefined {
  const [first, ...rest] = changes.filter(
    (row) => row[field] && columns.some((column) => appliesTo(row, column)),
  );
  const time = first?.[field];
  if (!first || !time) return undefined;
  const clash = rest.find((row) => toInstant(row[field] ?? time) !== toInstant(time));
  if (clash)
    throw new UsageError(
      `${clash.place} and ${first.place.replace('L', 'l')} give different times for one student.`,
    );
  if (columns.every((column) => [first, ...rest].some((row) => appliesTo(row, column))))
    return time;
  throw new UsageError(
    `${first.place} applies to only one of these parts. Grade each part in a separate run.`,
  );
}
