/** Matches the students in two grade tables, for `npm run class diff`. */
import fs from 'node:fs';
import path from 'node:path';
import { parsePlainName, parsePlatformName } from '../download/platform-names.ts';
import type { Journal } from '../grading/journal.ts';
import { addTo } from '../people/people.ts';
import { pairPeople, type Person } from '../people/same-person.ts';
import { stripArchiveExtension } from '../submission/archives.ts';
import { readCell } from '../tables/cells.ts';
import type { ClassFiles } from '../tables/class-files.ts';
import { parseCsv } from '../tables/csv.ts';
import type { ComparedGrade } from '../tables/diff.ts';
import { parseUploadName } from './import-old-table.ts';
import { readLedger } from './ledger-file.ts';
import type { Ledger } from './ledger.ts';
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

/** Returns the grades from both tables, with each student under the same name in both lists. */
export function alignStudents(
  older: readonly GradedStudent[],
  newer: readonly GradedStudent[],
): [ComparedGrade[], ComparedGrade[]] {
  const [oldPeople = [], newPeople = []] = [older, newer].map((table) =>
    table.flatMap(({ person }) => person ?? []),
  );
  const oldIndexByNew = pairPeople(oldPeople, newPeople);
  const oldByKey = new Map<string, GradedStudent[]>();
  const listKeys = ({ label, id, senderKeys }: GradedStudent): string[] => [
    ...new Set([label ?? id, id, ...senderKeys]),
  ];
  for (const old of older) for (const key of listKeys(old)) addTo(oldByKey, key, old);
  /**
   * Finds a student in the older table when `pairPeople` couldn't. A match on the submission name
   * alone is accepted only if one of the two students was never matched to a roster.
   */
  const findOlder = (current: GradedStudent): GradedStudent | undefined =>
    listKeys(current)
      .flatMap((key) => oldByKey.get(key) ?? [])
      .find(
        (old) =>
          !current.label ||
          !old.label ||
          (!(current.person && old.person) &&
            (current.label === old.label || current.id === old.id)),
      );
  const idCounts = new Map<string, number>();
  /** Returns the ID, with a suffix such as "(2)" if an earlier student had the same one. */
  const nameOf = ({ id }: GradedStudent): string => {
    idCounts.set(id, (idCounts.get(id) ?? 0) + 1);
    return idCounts.get(id) === 1 ? id : `${id} (${idCounts.get(id)})`;
  };
  const paired = newer.map((current, i) => ({
    current,
    student: nameOf(current),
    old: older[oldIndexByNew.get(i) ?? -1] ?? findOlder(current),
  }));
  const seen = new Set(paired.map(({ old }) => old));
  const gone = older.filter((old) => !seen.has(old)).map((old) => ({ student: nameOf(old), old }));
  const listGrades = (student: string, graded: GradedStudent | undefined): ComparedGrade[] =>
    (graded?.grades ?? []).map((grade) => ({ ...grade, student }));
  return [
    [...paired, ...gone].flatMap(({ student, old }) => listGrades(student, old)),
    paired.flatMap(({ student, current }) => listGrades(student, current)),
  ];
}
