/** Finds the deadline and the penalty that apply to each student, and checks the extensions. */
import type { Attempt } from '../download/read-download.ts';
import type { GradeColumn } from '../grading/grade-class.ts';
import type { Journal } from '../grading/journal.ts';
import type { FindPolicy } from '../people/class-list.ts';
import {
  createTimeFinder,
  checkExtension,
  findOverrideTime,
  type TableColumn,
} from './find-overrides.ts';
import type { LatePolicy } from '../ledger/ledger.ts';
import type { Records } from './link-records.ts';
import { isOnlyInLedger } from '../download/merge-attempts.ts';
import type { GradingSession } from './grading-session.ts';

const findScore = (journal: Journal, { name, history }: Attempt, column: GradeColumn) =>
  journal.findResult(name, column.name, history?.entries[column.lab]?.resultKeys[column.name] ?? '')
    ?.score;

/** Returns a function that chooses between this run's late policy and a student's saved one. */
export function createLatePolicyFinder(
  latePolicy: LatePolicy,
  records: Records,
): GradingSession['findLatePolicy'] {
  return (owner, { name }) => {
    const ownGrades = records.get(owner.studentKey)?.grades;
    const saved = ownGrades?.find((grade) => grade.gradeItem === name)?.latePolicy;
    if (saved && owner.attempts.every(isOnlyInLedger)) return saved;
    return { ...latePolicy, due: latePolicy.due ?? saved?.due };
  };
}

/** Returns a function that collects a student's deadline, entered times and scores in a lab. */
export function createPolicyFinder(
  journal: Journal,
  columns: readonly TableColumn[],
  overrides: GradingSession['overrides'],
  findLatePolicy: GradingSession['findLatePolicy'],
): FindPolicy {
  return (owner, lab) => {
    const labColumns = columns.filter((column) => column.lab === lab.id);
    const ownOverrides = overrides.get(owner.studentKey) ?? [];
    const extendedDue = findOverrideTime(ownOverrides, labColumns, 'due');
    const findTime = createTimeFinder(owner.attempts, lab, ownOverrides, labColumns);
    const findScores = (attempt: Attempt) =>
      labColumns.map((column) => findScore(journal, attempt, column));
    const policy = labColumns[0] && findLatePolicy(owner, labColumns[0]);
    return { ...policy, extendedDue, findTime, findScores };
  };
}

/** Warns about extensions that are ambiguous or have no effect. @throws UsageError */
export function checkExtensions(
  { due: classDue, penalty }: LatePolicy,
  session: Pick<GradingSession, 'list' | 'columns' | 'overrides' | 'ledger'>,
): string[] {
  const { list, columns, overrides, ledger } = session;
  const grades = ledger.students.flatMap((record) => record.grades);
  const inDownload = list.students.filter(({ attempts }) => !attempts.every(isOnlyInLedger));
  const theirOverrides = inDownload.flatMap(({ studentKey }) => overrides.get(studentKey) ?? []);
  if (penalty === undefined)
    return theirOverrides.some(({ due }) => due)
      ? ['The decisions file has an extension, but it has no effect on scores without --late.']
      : [];
  return inDownload.flatMap(({ studentKey, times }) =>
    (overrides.get(studentKey) ?? []).flatMap((override) =>
      columns.flatMap((col) => checkExtension(override, col, classDue, grades, times.get(col.lab))),
    ),
  );
}
