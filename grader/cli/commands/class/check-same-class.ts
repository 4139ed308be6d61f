/** Keeps a new class from inheriting the grades in an earlier class's table. */
import { isForOneAssignment } from '../../../class/download/lateness.ts';
import type { LatePolicy, StudentRecord } from '../../../class/ledger/ledger.ts';
import { isPointsPossible } from '../../../class/tables/roster.ts';
import type { GradingSession } from '../../../class/term/grading-session.ts';
import { formatPolicy } from '../../../class/term/late-policies.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { isInDownload, listLabels } from './summary.ts';

/** Leaves out the rows that Canvas puts above the students. */
const isStudent = ({ person, rosterRow, offRosterKey }: StudentRecord): boolean =>
  (offRosterKey !== undefined || person.name !== '' || Object.keys(person.ids).length > 0) &&
  !isPointsPossible(Object.values(rosterRow));

const hasGrade = ({ grades, manualEdits }: StudentRecord): boolean =>
  grades.length > 0 || Object.keys(manualEdits).length > 0;

/** Whether the run has new work, and replaces its columns' deadlines with a new one. */
function hasNewDeadline(
  { columns, oldLedger, ledger }: GradingSession,
  typed: LatePolicy,
): boolean {
  const dues = (oldLedger?.students ?? [])
    .flatMap(({ grades }) => grades)
    .filter(({ gradeItem }) => columns.some(({ name }) => name === gradeItem))
    .flatMap(({ latePolicy }) => formatPolicy(latePolicy).due ?? []);
  const { due } = formatPolicy(typed);
  if (due === undefined || dues.length === 0 || dues.includes(due)) return false;
  return ledger.entries.some(({ firstRun }) => firstRun === ledger.runCount);
}

/**
 * Says why a run that adds students could be for a new class, if it could.
 * @param members the students on this run's roster or in its download
 */
function findSign(
  session: GradingSession,
  typed: LatePolicy,
  members: ReadonlySet<number>,
  added: readonly StudentRecord[],
): string | undefined {
  const known = (session.oldLedger?.students ?? []).filter(isStudent);
  const listed = known.filter(({ offRosterKey }) => offRosterKey === undefined);
  const dropped = listed.filter(({ number }) => !members.has(number)).length;
  if (dropped > 0 && 2 * dropped >= listed.length)
    return `and its roster lacks ${dropped} of the previous ${listed.length}`;

  // If there is no roster, or it's still the earlier class's, only the download can show a change.
  const isUnlisted = added.every(({ offRosterKey }) => offRosterKey !== undefined);
  if ((dropped > 0 || isUnlisted) && hasNewDeadline(session, typed)) return 'with a new deadline';
  const submitters = session.list.students.filter(isInDownload).length;
  const isMostlyNew = added.length > Math.max(1, known.length / 2, submitters / 2);
  return isUnlisted && isMostlyNew && submitters - added.length < known.length
    ? `where the table had ${known.length}`
    : undefined;
}

/**
 * @param typed the `--due` and `--late` on the command line
 * @returns a question if nobody would inherit a grade, as with a second section
 * @throws UsageError if the class may be new, and a student would keep a grade from the earlier one
 */
export function checkSameClass(session: GradingSession, typed: LatePolicy): string[] {
  const { oldLedger, list, records } = session;
  const current = list.students
    .filter((student) => student.row !== undefined || isInDownload(student))
    .flatMap(({ studentKey }) => records.get(studentKey) ?? []);
  const members = new Set(current.map(({ number }) => number));
  const added = current
    .filter(isStudent)
    .filter(({ number }) => number > (oldLedger?.lastNumber ?? Infinity));
  const graded = oldLedger?.students.filter(hasGrade) ?? [];
  const sign = added.length > 0 && graded.length > 0 && findSign(session, typed, members, added);
  if (!sign) return [];

  const count = formatCount(added.length, 'student');
  const doubt = `This may be a new class: the run adds ${count}, ${sign}.`;
  const heirs = graded.filter(({ number }) => members.has(number));
  if (heirs.length > 0)
    throw new UsageError(
      `${doubt} Nothing was written, because earlier grades would count for ` +
        `${listLabels(heirs)}.\n` +
        'For a new class, pass a new file to --out. If it is the same class, add --same-class.',
    );
  // A worksheet often lists only one group.
  if (list.roster && isForOneAssignment(list.roster)) return [];
  return [
    `? ${doubt} If it is, undo this run, and pass a new file to --out. If it's another section, ` +
      'rerun the command.',
  ];
}
