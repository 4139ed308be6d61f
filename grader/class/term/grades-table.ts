/** Helpers for filling in the grade table's cells. */
import { describeStudent, type ClassList, type Student } from '../people/class-list.ts';
import type { StudentRecord } from '../ledger/ledger.ts';
import type { ClassGrades, StudentGrade } from './compute-grades.ts';

export const KEPT_GRADE = 'The grade is from an earlier submission.';

export const noteManualGrade = ({ manualGrade, score }: StudentGrade): string[] =>
  manualGrade === undefined || score === undefined
    ? []
    : [`Kept the manual grade "${manualGrade}"; the computed score is ${score}.`];

/** @param student undefined for someone who appears only in earlier runs */
export function composeRemarks(
  record: StudentRecord,
  student: Student | undefined,
  grades: readonly StudentGrade[],
): string {
  return [
    ...(student ? describeStudent(student) : []),
    ...record.grades.flatMap(({ columnKey, remarks }) => (columnKey === '' ? [] : remarks)),
    ...(grades.some(({ isCarriedOver }) => isCarriedOver) ? [KEPT_GRADE] : []),
    ...grades.flatMap(noteManualGrade),
  ].join(' ');
}

/** Returns a column's maximum score, or undefined if nobody has a result in it yet. */
export const findMaximum = (grades: ClassGrades, column: string): number | undefined =>
  [...grades.values()]
    .flat()
    .find((one) => one.column.name === column && one.result && !one.isCarriedOver)?.result?.of;

/** Picks the column in which to show the name of a submitter who isn't on the roster. */
export function findNameColumn({ roster, people, students }: ClassList): number {
  const first = students.find(({ row, attempts }) => row !== undefined && attempts.length > 0);
  const { sender } = first?.attempts[0] ?? {};
  const ids = [sender?.text, sender?.number, first?.id].flatMap(
    (id) => people?.findId(id ?? '') ?? [],
  );
  return ids.find(({ row }) => row === first?.row)?.column ?? roster?.columns.ids[0] ?? 0;
}
