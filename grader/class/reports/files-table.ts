/** Builds `.files.csv`, which shows whether each file in a download was graded, and if not, why. */
import type { ClassList, Student } from '../people/class-list.ts';
import { showAttempt } from '../download/choose-attempt.ts';
import { addTo } from '../tables/people.ts';
import type { Attempt } from '../download/attempt.ts';
import { explainNoLab } from '../../uploads/submission/read-labs.ts';
import { FILES_HEADER } from '../tables/class-files.ts';

type Outcome = 'graded' | 'superseded' | 'refused' | 'in doubt' | 'not used';

const isWithin = (inner: string, outer: string): boolean => `${inner}/`.startsWith(`${outer}/`);

function judgeFile(
  path: string,
  attempt: Attempt,
  owners: readonly Student[],
  { labsToGrade }: ClassList,
): [Outcome, string] {
  const { labs, problems } = attempt.parsed;
  const counted = labsToGrade
    .filter(({ id }) => owners.some(({ counting }) => counting.get(id) === attempt))
    .flatMap(({ id }) => labs[id] ?? []);
  const hasFile = Object.values(labs).some(({ paths }) => paths.some((one) => isWithin(one, path)));
  if (hasFile && counted.some(({ files }) => files)) return ['graded', ''];
  const refused =
    problems.find((one) => one.path === '' || isWithin(one.path, path))?.text ??
    counted.find((one) => one.refused !== undefined)?.refused;
  if (refused !== undefined) return ['refused', refused];
  if (counted.length > 0) return ['not used', 'Contains none of the graded files.'];
  const [id = ''] = labsToGrade.map((lab) => lab.id).filter((one) => labs[one]);
  const reviewReason = owners.map(({ reviewReasons }) => reviewReasons.get(id)).find(Boolean);
  if (reviewReason) return ['in doubt', reviewReason];
  if (owners.some(({ tooLate }) => tooLate.get(id)?.includes(attempt)))
    return ['not used', 'Submitted late; an on-time attempt counts instead.'];
  const later = owners.map(({ counting }) => counting.get(id)).find(Boolean);
  if (later) return ['superseded', `${showAttempt(later)} counts.`];
  if (owners.length === 0) return ['not used', 'Excluded by the decisions file.'];
  if (labs[id]?.isUntouched) return ['not used', `Contains only skeleton code for ${id}.`];
  return ['not used', explainNoLab(attempt.parsed, labsToGrade)];
}

/** Returns a header, and a row for each submitted or skipped file or folder. */
export function createFilesTable(list: ClassList): string[][] {
  const owners = new Map<Attempt, Student[]>();
  for (const student of list.students)
    for (const attempt of student.attempts) addTo(owners, attempt, student);
  const matchProblems = new Map(list.matchProblems.map((one) => [one.attempt, one]));
  const rows = list.download.attempts.flatMap((attempt) =>
    attempt.paths.map((path) => {
      const [question, own] = [matchProblems.get(attempt), owners.get(attempt) ?? []];
      if (question?.kind === 'ambiguous') return [path, '', 'in doubt', question.text];
      const [outcome, why] = judgeFile(path, attempt, own, list);
      const names = question ? '' : own.map(({ label }) => label).join(' + ');
      return [path, names, outcome, `${why} ${question?.text ?? ''}`.trim()];
    }),
  );
  const others = list.download.others.map(({ path, why }) => [path, '', 'not used', why]);
  return [FILES_HEADER, ...[...rows, ...others].toSorted(([a = ''], [b = '']) => (a < b ? -1 : 1))];
}
