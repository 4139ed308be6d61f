/** Finds the deadline and the penalty that apply to each student, and checks the extensions. */
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../util/usage-error.ts';
import { formatMoment } from '../../uploads/download/parse-time.ts';
import type { Attempt } from '../download/attempt.ts';
import type { GradeColumn } from '../grading/grade-class.ts';
import type { Journal } from '../grading/journal.ts';
import type { ClassList, FindPolicy, Student } from '../people/class-list.ts';
import { checkExtension, findOverrideTime } from './find-overrides.ts';
import { createTimeFinder } from './entered-times.ts';
import type { LatePolicy } from '../ledger/ledger.ts';
import type { Records } from './link-records.ts';
import { isOnlyInLedger } from '../download/merge-attempts.ts';
import type { GradingSession } from './grading-session.ts';

const findScore = (journal: Journal, { name, history }: Attempt, column: GradeColumn) =>
  journal.findResult(name, column.name, history?.entries[column.lab]?.resultKeys[column.name] ?? '')
    ?.score;

/** Returns a policy's flags as they would be typed. */
export const formatPolicy = ({ due, penalty }: LatePolicy) => ({
  due: due && formatMoment(due),
  late: penalty,
});

/** @throws UsageError if the column's grades have several values of the flag */
function assertOneValue(flag: 'due' | 'late', policies: readonly LatePolicy[], who: string): void {
  const values = new Set(policies.flatMap((policy) => formatPolicy(policy)[flag] ?? []));
  if (values.size < 2) return;
  throw new UsageError(
    `${who} has no --${flag} yet, and this column has used several: ${[...values].join(', ')}. ` +
      `To set it for this student alone, pass --${flag} with --student. Without --student, it ` +
      `replaces the --${flag} of everyone in the download.`,
  );
}

/**
 * Returns a function that finds a student's late policy. A flag applies to the students in the
 * download. Without it, each student keeps their own value, since sections may differ, and a new
 * student gets the column's.
 */
export function createLatePolicyFinder(
  typed: LatePolicy,
  records: Records,
): GradingSession['findLatePolicy'] {
  const grades = [...records.values()].flatMap((record) => record.grades);
  return ({ studentKey, attempts, label }, { name, lastPolicy = {} }) => {
    const saved = records.get(studentKey)?.grades.find((one) => one.gradeItem === name)?.latePolicy;
    const isAbsent = attempts.every(isOnlyInLedger);
    if (saved && isAbsent && attempts.length > 0) return saved;
    if (attempts.length === 0) return {};

    const due = typed.due ?? saved?.due;
    const penalty = typed.penalty ?? saved?.penalty;
    const listUsed = (): LatePolicy[] => [
      lastPolicy,
      ...grades.flatMap((one) => (one.gradeItem === name && one.source ? one.latePolicy : [])),
    ];
    if (!isAbsent && lastPolicy.due && !due) assertOneValue('due', listUsed(), label);
    if (!isAbsent && lastPolicy.penalty && !penalty) assertOneValue('late', listUsed(), label);
    return { due: due ?? lastPolicy.due, penalty: penalty ?? lastPolicy.penalty };
  };
}

/** Returns a function that collects a student's deadline, entered times and scores in a lab. */
export function createPolicyFinder(
  session: Pick<GradingSession, 'journal' | 'columns' | 'overrides' | 'records' | 'findLatePolicy'>,
): FindPolicy {
  const { journal, columns, overrides, findLatePolicy } = session;
  return (owner, lab) => {
    const labColumns = columns.filter((column) => column.lab === lab.id);
    const ownOverrides = overrides.get(owner.studentKey) ?? [];
    const extendedDue = findOverrideTime(ownOverrides, labColumns, 'due');
    const [policy = {}, ...others] = labColumns.map((column) => findLatePolicy(owner, column));
    const isDifferent = (other: LatePolicy): boolean =>
      !isDeepStrictEqual(formatPolicy(other), formatPolicy(policy));
    if (others.some(isDifferent))
      throw new UsageError(
        `These parts of ${lab.id} have different deadlines or penalties. Grade each part in a ` +
          'separate run.',
      );
    const findTime = createTimeFinder(session, owner, lab);
    const findScores = (attempt: Attempt) =>
      labColumns.map((column) => findScore(journal, attempt, column));
    return { ...policy, extendedDue, findTime, findScores };
  };
}

const NO_EFFECT =
  'The decisions file has an extension, but it has no effect on scores without --late.';

/** Warns about extensions that are ambiguous or have no effect. @throws UsageError */
export function checkExtensions(
  session: Pick<GradingSession, 'list' | 'columns' | 'overrides' | 'ledger' | 'findLatePolicy'>,
): string[] {
  const { list, columns, overrides, ledger, findLatePolicy } = session;
  const grades = ledger.students.flatMap((record) => record.grades);
  const inDownload = list.students.filter(({ attempts }) => !attempts.every(isOnlyInLedger));
  const warnings = inDownload.flatMap((student) =>
    (overrides.get(student.studentKey) ?? []).flatMap((override) =>
      columns.flatMap((column) => {
        const { due, penalty } = findLatePolicy(student, column);
        if (penalty === undefined) return override.due ? NO_EFFECT : [];
        return checkExtension(override, column, due, grades, student.times.get(column.lab));
      }),
    ),
  );
  return [...new Set(warnings)];
}

/** Lists the policies that apply to the students in the download. */
export const listPolicies = ({ list, columns, findLatePolicy }: GradingSession): LatePolicy[] =>
  list.students
    .filter(({ attempts }) => !attempts.every(isOnlyInLedger))
    .flatMap((student) => columns.map((column) => findLatePolicy(student, column)));

/**
 * Records which attempts count as on time without a time, so that a later attempt can't change
 * that. Returns the students for whom this is new.
 */
export function noteAssumedTimes({ students }: ClassList): Student[] {
  const entries = students.flatMap((student) =>
    [...student.counting].flatMap(([lab, { history }]) => {
      const entry = history?.entries[lab];
      const isAssumed = student.times.get(lab)?.isAssumedOnTime;
      return entry ? { student, entry, isAssumed, isNew: isAssumed && !entry.isAssumedOnTime } : [];
    }),
  );
  for (const { entry, isAssumed } of entries) entry.isAssumedOnTime = isAssumed || undefined;
  return [...new Set(entries.flatMap(({ student, isNew }) => (isNew ? student : [])))];
}
