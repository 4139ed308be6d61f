/** A grade keeps the deadline that it was graded with, so a new one doesn't reach every student. */
import type { Student } from '../../../class/people/class-list.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { showKey } from '../../../class/tables/cells.ts';
import { parseMoment } from '../../../uploads/download/parse-time.ts';
import type { ClassGrades, StudentGrade } from '../../../class/term/compute-grades.ts';
import type { LatePolicy } from '../../../class/ledger/ledger.ts';
import type { GradingSession } from '../../../class/term/grading-session.ts';
import { groupBy } from '../../../util/group-by.ts';
import { isInDownload, listLabels, showDownload } from './summary.ts';

/** An omitted flag keeps its earlier value. */
const isDifferent = ({ due, penalty }: LatePolicy, earlier: LatePolicy): boolean =>
  (penalty !== undefined && penalty !== earlier.penalty) ||
  (due !== undefined && (due.time !== earlier.due?.time || due.offset !== earlier.due.offset));

/** Whether the policy differs from the item's last one, or from that of a replaced grade. */
function isChanged(session: GradingSession, gradeItem: string, policy: LatePolicy): boolean {
  const { oldLedger, list, records } = session;
  const regraded = new Set(
    list.students.filter(isInDownload).map(({ studentKey }) => records.get(studentKey)?.number),
  );
  const replaced = (oldLedger?.students ?? [])
    .flatMap(({ number, grades }) => (regraded.has(number) ? grades : []))
    .flatMap((grade) => (grade.gradeItem === gradeItem ? grade.latePolicy : []));
  const { due = '', late } = oldLedger?.flags?.[gradeItem] ?? {};
  const earlier = [{ due: parseMoment(due), penalty: late }, ...replaced];
  return earlier.some((other) => isDifferent(policy, other));
}

/** Lists the downloads with a student's attempts that an earlier policy penalizes or ignores. */
function listPenalized(
  { ledger, records }: GradingSession,
  student: Student,
  { column, result, manualGrade }: StudentGrade,
  policy: LatePolicy,
): string[] {
  const saved = records.get(student.studentKey)?.grades.find((g) => g.gradeItem === column.name);
  if (!saved?.source || saved.isFixed || manualGrade !== undefined) return [];
  if (isInDownload(student) || !isDifferent(policy, saved.latePolicy)) return [];
  const { points, entryNumber } = saved.source;
  const ignored = student.tooLate.get(column.lab) ?? [];
  return [
    ...ledger.entries.filter(
      ({ number }) => number === entryNumber && points < (result?.score ?? 0),
    ),
    ...ignored.flatMap(({ history }) => history?.entries[column.lab] ?? []),
  ].map(({ downloadPath }) => downloadPath);
}

/**
 * If this run changes `--due` or `--late`, names the other downloads that still have a penalty.
 * They need no review, because a section may have its own deadline.
 * @param downloadPath this run's download
 */
export function describeEarlierPenalties(
  session: GradingSession,
  grades: ClassGrades,
  policy: LatePolicy,
  downloadPath: string,
): string[] {
  const { columns, files, selectedKeys } = session;
  if (policy.due === undefined && policy.penalty === undefined) return [];
  return columns.flatMap(({ name, key }) => {
    if (!isChanged(session, name, policy)) return [];
    const penalized = [...grades]
      .flatMap(([student, own]) =>
        own
          .filter(({ column }) => column.name === name)
          .flatMap((grade) => listPenalized(session, student, grade, policy))
          .map((download) => ({ download, label: student.label })),
      )
      .filter(({ download }) => !selectedKeys || download !== downloadPath);
    if (penalized.length === 0) return [];
    return [
      `Some late work in ${quote(showKey(key))} is still penalized under an earlier --due or ` +
        '--late. To apply the new ones, pass them for these downloads too:',
      ...[...groupBy(penalized, ({ download }) => download)].map(
        ([download, students]) =>
          `  ! ${showDownload(files.table, download)}: ${listLabels(students)}`,
      ),
    ];
  });
}
