/**
 * Computes final grades: the chosen attempt's score, minus any late penalty, plus adjustments. A
 * grade's `basis` is the attempt and result behind it. `isUnchosen` detects an untouched elective.
 */
import { showAttempt } from '../download/choose-attempt.ts';
import { formatMoment } from '../download/parse-time.ts';
import type { Attempt } from '../download/read-hand-ins.ts';
import type { KnownGrades } from '../grading/grade-class.ts';
import type { JobResult } from '../grading/grade-job.ts';
import type { Change } from '../people/changes.ts';
import { isUnchosen, listGraded, type Student } from '../people/class-list.ts';
import { isSameCell } from '../tables/cells.ts';
import { appliesTo, type TableColumn } from './find-changes.ts';
import { applyPenalty, roundPoints } from './lateness.ts';
import type { Entry, SavedGrade, StudentRecord } from './ledger.ts';
import { findManualGrade, overwriteManualGrade } from './marks.ts';
import type { Term } from './open-term.ts';
import { isAbsent, listEntries } from './recall-attempts.ts';

/** One student's grade in one column. */
export type StudentGrade = {
  readonly column: TableColumn;
  readonly result: JobResult | undefined;
  /** The computed score, including the late penalty and the instructor's adjustments. */
  readonly score: number | undefined;
  /** For the student: how the score was derived from the grading result. */
  readonly notes: readonly string[];
  /** For the instructor: problems with the score or an adjustment. */
  readonly problems: readonly string[];
  /** The cell's manual grade, if it differs from `score`. A manual grade takes priority. */
  readonly mark: string | undefined;
  readonly error: string | undefined;
  /** The result is from an earlier run, because the current submission couldn't be graded. */
  readonly isKept: boolean;
};

export type ClassGrades = ReadonlyMap<Student, readonly StudentGrade[]>;

function applyChanges(
  points: number | undefined,
  changes: readonly Change[],
  max: number | undefined,
) {
  let score = points;
  const [notes, problems]: [string[], string[]] = [[], []];
  for (const { points: adjustment, note, place } of changes) {
    if (!adjustment) continue; // An adjustment adds its amount, or sets the score if `isTotal`.
    if (score === undefined && !adjustment.isTotal) {
      problems.push(
        `${place} adjusts a score, but the student has no score. To set a score, enter "to ` +
          `${Math.abs(adjustment.amount)}".`,
      );
      continue;
    }
    const adjusted = roundPoints(adjustment.amount + (adjustment.isTotal ? 0 : (score ?? 0)));
    notes.push(
      `Adjusted by the instructor, ${score ?? 'no score'} → ${adjusted}: ` +
        `${note.replace(/(?<![.!?])$/, '.')}`,
    );
    score = adjusted;
  }
  if (notes.length > 0 && score !== undefined && score > (max ?? Infinity))
    problems.push(
      `The adjusted score is ${score} out of ${max}. A number without "to" is added to the score.`,
    );
  return { score, notes, problems };
}

function describeDeadline({ times, tooLate }: Student, lab: string): string[] {
  const { due, isOwnDue } = times.get(lab) ?? {};
  const late = (tooLate.get(lab) ?? []).map(showAttempt).join(', ');
  return [
    ...(isOwnDue && due ? [`Individual deadline: ${formatMoment(due)}.`] : []),
    ...(late ? [`The last on-time attempt counts, not ${late} (late).`] : []),
  ];
}

const describeMissing = (attempt: Attempt): string =>
  `${showAttempt(attempt)} counts but hasn't been graded. Grade the download that contains it.`;

type GradeContext = {
  readonly term: Term;
  readonly known: KnownGrades;
  readonly entries: ReadonlyMap<number, Entry>;
  readonly overwrites: boolean;
};

function saveGrade(record: StudentRecord, saved: SavedGrade, problem: string | undefined): void {
  const { column, key, score } = saved;
  // A new score also replaces the grade of any other lab part that used the same table column.
  const isUnaffected = (grade: SavedGrade): boolean =>
    grade.column !== column && (grade.key !== key || score === undefined);
  record.grades = record.grades.filter(isUnaffected);
  if ((score ?? problem) !== undefined) record.grades.push(saved);
}

const hasEntry = (attempt: Attempt, entry: number | undefined): boolean =>
  listEntries(attempt).some(({ number }) => number === entry);

/** Stores each graded attempt's job key, which finds its result in the journal (results log). */
function recordJobs({ list, columns, journal }: Term, known: KnownGrades): void {
  for (const [id, { name, past }] of list.students.flatMap(listGraded))
    for (const column of columns.filter(({ lab }) => lab === id)) {
      const [entry, job] = [past?.entries[id], known.findJob(name, column.name) ?? ''];
      if (entry && journal.findResult(name, column.name, job)) entry.jobs[column.name] = job;
    }
}

function settleGrade(
  student: Student,
  record: StudentRecord,
  column: TableColumn,
  { term, known, entries, overwrites }: GradeContext,
): StudentGrade {
  const { name, lab, key } = column;
  const chosen = student.counting.get(lab); // The attempt that counts for the grade.
  const entry = chosen?.past?.entries[lab];
  const isInDownload = chosen !== undefined && !isAbsent(chosen);
  const job = isInDownload ? known.findJob(chosen.name, name) : entry?.jobs[name];
  const error = isInDownload ? known.findError(chosen.name, name) : undefined;
  const newResult =
    entry && job !== undefined ? term.journal.findResult(entry.attempt.name, name, job) : undefined;
  const rule = term.findRule(student, column);
  let { basis } = record.grades.find((grade) => grade.column === name) ?? {}; // The last result.
  const basisAttempts = student.attempts.filter((attempt) => hasEntry(attempt, basis?.entry));
  if (basisAttempts.some((attempt) => isUnchosen(attempt, lab))) basis = undefined;
  if (entry && job !== undefined && newResult) {
    const { points, notes } = applyPenalty(newResult.score, student.times.get(lab), rule.late);
    const lateNotes = [...describeDeadline(student, lab), ...notes];
    basis = { entry: entry.number, job, points, notes: lateNotes };
    const isPicked = term.picked?.includes(student.place); // Undefined without `--student`.
    if (isInDownload && isPicked !== false && overwrites)
      overwriteManualGrade(record, key, isPicked === true);
  }
  const result =
    basis && term.journal.findResult(entries.get(basis.entry)?.attempt.name ?? '', name, basis.job);
  const changes = (term.changes.get(student.place) ?? []).filter((row) => appliesTo(row, column));
  const { score, ...adjusted } = applyChanges(basis?.points, changes, result?.of);
  const notes = [...(basis?.notes ?? []), ...adjusted.notes];
  const isUngraded =
    chosen && !isInDownload && entry?.refused === undefined && basis?.entry !== entry?.number;
  const problems = [...(isUngraded ? [describeMissing(chosen)] : []), ...adjusted.problems];
  const messages = error === undefined ? (result?.remarks ?? []) : [`not graded: ${error}`];
  const remarks = [...messages, ...notes, ...problems].map((text) => `${name}: ${text}`);
  saveGrade(record, { column: name, lab, key, rule, basis, score, remarks }, error ?? problems[0]);
  const isBeingGraded = isInDownload && job !== undefined && error === undefined;
  const wasRejected = !isInDownload && student.refusals.length > 0;
  const isKept =
    basis !== undefined &&
    student.attempts.some((attempt) => !hasEntry(attempt, basis.entry)) &&
    (newResult
      ? error !== undefined || wasRejected
      : !isBeingGraded && (isInDownload || entry?.number !== basis.entry));
  const manualGrade = findManualGrade(record, key);
  const mark = isSameCell(manualGrade, score?.toString()) ? undefined : manualGrade;
  return { column, result, score, notes, problems, mark, error, isKept };
}

/** Computes grades and saves them in the ledger. With `overwrites`, they replace manual grades. */
export function settleGrades(term: Term, known: KnownGrades, overwrites: boolean): ClassGrades {
  const entries = new Map(term.ledger.entries.map((entry) => [entry.number, entry]));
  recordJobs(term, known);
  const context = { term, known, entries, overwrites };
  return new Map(
    term.list.students.map((student) => {
      const record = term.records.get(student.place);
      return [
        student,
        record ? term.columns.map((column) => settleGrade(student, record, column, context)) : [],
      ];
    }),
  );
}
