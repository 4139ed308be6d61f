/** Matches the students in two grade tables, for `npm run class diff`. */
import fs from 'node:fs';
import path from 'node:path';
import { parsePlainName, parsePlatformName } from '../../uploads/download/platform-names.ts';
import type { Journal } from '../grading/journal.ts';
import { addTo } from '../tables/people.ts';
import { pairPeople, type Person } from '../tables/same-person.ts';
import { stripArchiveExtension } from '../../uploads/submission/archives.ts';
import { readCell } from '../tables/cells.ts';
import type { ClassFiles } from '../tables/class-files.ts';
import { parseCsv } from '../tables/csv.ts';
import type { ComparedGrade } from './diff.ts';
import { parseUploadName } from './import-old-table.ts';
import { readLedger } from '../ledger/ledger-file.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { wasOnRoster } from './link-records.ts';

export type GradedStudent = {
  readonly id: string;
  /** A display name such as "Ada Lovelace (ada)". Undefined if never matched to a roster. */
  readonly label: string | undefined;
  readonly person?: Person; // Their name and IDs from the roster. Only the ledger has these.
  /** For each graded submission, the part of its name that identifies who sent it. */
  readonly senderKeys: readonly string[];
  readonly grades: readonly Omit<ComparedGrade, 'student'>[];
};

function listFromLedger({ students, entries }: Ledger, journal: Journal): GradedStudent[] {
  const attempts = new Map(entries.map(({ number, attempt }) => [number, attempt]));
  return students.map((record) => {
    const named = record.grades.map((grade) => ({
      ...grade,
      name: attempts.get(grade.source?.entryNumber ?? -1)?.name ?? '',
    }));
    const grades = named.flatMap(({ gradeItem: column, name, source, score }) => {
      const result = source && journal.findResult(name, column, source.resultKey);
      return score === undefined ? [] : { column, result, score };
    });
    const senderKeys = named.flatMap(({ name }) => (name ? parseUploadName(name).sender.key : []));
    const { id, label, person } = record;
    return { id, label: wasOnRoster(record) ? label : undefined, person, senderKeys, grades };
  });
}

/** Reads `.files.csv` to find each submission's students, for a table without a ledger. */
function readLabels(file: string): Map<string, string[]> {
  const rows = fs.existsSync(file) ? parseCsv(fs.readFileSync(file, 'utf8')).slice(1) : [];
  const labels = new Map<string, string[]>();
  for (const [filePath = '', students = ''] of rows.map((row) => row.map(readCell))) {
    const name = path.posix.basename(filePath);
    const stem = (parsePlatformName(name) ?? parsePlainName(name, true)).attempt;
    if (students)
      for (const alias of [stripArchiveExtension(name), stripArchiveExtension(filePath), stem])
        labels.set(alias, students.split(' + '));
  }
  return labels;
}

function listFromJournal(files: ClassFiles, journal: Journal): GradedStudent[] {
  const byName = readLabels(files.filesTable);
  const findSenderKey = (name: string): string => parseUploadName(name).sender.key;
  const byKey = new Map([...byName].map(([name, students]) => [findSenderKey(name), students]));
  const students = new Map<string, GradedStudent>();
  for (const { student: submissionName, column, result } of journal.lines) {
    const sender = findSenderKey(submissionName);
    for (const label of byName.get(submissionName) ?? byKey.get(sender) ?? [undefined]) {
      const id = label === undefined ? sender : (/\(([^()]+)\)$/.exec(label)?.[1] ?? label);
      const { senderKeys = [], grades = [] } = students.get(label ?? id) ?? {};
      const otherGrades = grades.filter((grade) => grade.column !== column);
      students.set(label ?? id, {
        id,
        label,
        senderKeys: [...senderKeys, sender],
        grades: [...otherGrades, { column, result }],
      });
    }
  }
  return [...students.values()];
}

/** @throws UsageError */
export function listGradedStudents(files: ClassFiles, journal: Journal): GradedStudent[] {
  const ledger = readLedger(files);
  return ledger ? listFromLedger(ledger, journal) : listFromJournal(files, journal);
}

const listPeople = (students: readonly GradedStudent[]): Person[] =>
  students.flatMap(({ person }) => person ?? []);

const listLookupKeys = ({ label, id, senderKeys }: GradedStudent): string[] => [
  ...new Set([label ?? id, id, ...senderKeys]),
];

/**
 * Whether two students who share a lookup key are the same. A match on the submission name alone is
 * accepted only if one of them was never matched to a roster.
 */
function isSameStudent(current: GradedStudent, old: GradedStudent): boolean {
  if (!current.label || !old.label) return true;
  if (current.person && old.person) return false;
  return current.label === old.label || current.id === old.id;
}

/** Returns a function that finds a student in the older table when `pairPeople` couldn't. */
function createFallbackFinder(older: readonly GradedStudent[]) {
  const oldByKey = new Map<string, GradedStudent[]>();
  for (const old of older) for (const key of listLookupKeys(old)) addTo(oldByKey, key, old);
  return (current: GradedStudent): GradedStudent | undefined =>
    listLookupKeys(current)
      .flatMap((key) => oldByKey.get(key) ?? [])
      .find((old) => isSameStudent(current, old));
}

/** Returns a function that names students by ID, with a suffix such as "(2)" for a repeated one. */
function createNamer(): (student: GradedStudent) => string {
  const idCounts = new Map<string, number>();
  return ({ id }) => {
    const count = (idCounts.get(id) ?? 0) + 1;
    idCounts.set(id, count);
    return count === 1 ? id : `${id} (${count})`;
  };
}

const listGrades = (student: string, graded: GradedStudent | undefined): ComparedGrade[] =>
  (graded?.grades ?? []).map((grade) => ({ ...grade, student }));

/** Returns the grades from both tables, with each student under the same name in both lists. */
export function alignStudents(
  older: readonly GradedStudent[],
  newer: readonly GradedStudent[],
): [ComparedGrade[], ComparedGrade[]] {
  const oldIndexByNew = pairPeople(listPeople(older), listPeople(newer));
  const findOlder = createFallbackFinder(older);
  const nameOf = createNamer();
  const paired = newer.map((current, i) => ({
    current,
    student: nameOf(current),
    old: older[oldIndexByNew.get(i) ?? -1] ?? findOlder(current),
  }));

  const seen = new Set(paired.map(({ old }) => old));
  const gone = older.filter((old) => !seen.has(old)).map((old) => ({ student: nameOf(old), old }));
  return [
    [...paired, ...gone].flatMap(({ student, old }) => listGrades(student, old)),
    paired.flatMap(({ student, current }) => listGrades(student, current)),
  ];
}
