/** Matches the students in two grade tables, for `npm run class diff`. */
import fs from 'node:fs';
import path from 'node:path';
import { parsePlainName, parsePlatformName } from '../download/platform-names.ts';
import type { Journal } from '../grading/journal.ts';
import { addTo } from '../people/people.ts';
import { pairPeople, type Person } from '../people/same-person.ts';
import { withoutArchiveEnd } from '../submission/archives.ts';
import { readCell } from '../tables/cells.ts';
import type { ClassFiles } from '../tables/class-files.ts';
import { parseCsv } from '../tables/csv.ts';
import type { ComparedGrade } from '../tables/diff.ts';
import { parseSavedName } from './adopt-old-table.ts';
import { readLedger } from './ledger-file.ts';
import type { Ledger } from './ledger.ts';
import { wasListed } from './link-records.ts';

export type GradedStudent = {
  readonly id: string;
  /** Undefined if the student was never matched to a roster. */
  readonly label: string | undefined;
  readonly person?: Person;
  /** For each graded submission, the part of its name that identifies the author (*sender*). */
  readonly senders: readonly string[];
  readonly grades: readonly Omit<ComparedGrade, 'student'>[];
};

function listFromLedger({ students, entries }: Ledger, journal: Journal): GradedStudent[] {
  const attempts = new Map(entries.map(({ number, attempt }) => [number, attempt]));
  return students.map((record) => {
    const saved = record.grades.map((grade) => ({
      ...grade,
      name: attempts.get(grade.basis?.entry ?? -1)?.name ?? '',
    }));
    const grades = saved.flatMap(({ column, name, basis, score }) => {
      const result = basis && journal.findResult(name, column, basis.job);
      return score === undefined ? [] : { column, result, score };
    });
    const senders = saved.flatMap(({ name }) => (name ? parseSavedName(name).sender.key : []));
    const { id, label, person } = record;
    return { id, label: wasListed(record) ? label : undefined, person, senders, grades };
  });
}

/** Reads `.files.csv` to find each submission's students, for a table without a ledger. */
function readLabels(file: string): Map<string, string[]> {
  const rows = fs.existsSync(file) ? parseCsv(fs.readFileSync(file, 'utf8')).slice(1) : [];
  const labels = new Map<string, string[]>();
  for (const [filePath = '', students = ''] of rows.map((row) => row.map(readCell))) {
    const name = path.posix.basename(filePath);
    const { attempt } = parsePlatformName(name) ?? parsePlainName(name, true);
    if (students)
      for (const alias of [withoutArchiveEnd(name), withoutArchiveEnd(filePath), attempt])
        labels.set(alias, students.split(' + '));
  }
  return labels;
}

function listFromJournal(files: ClassFiles, journal: Journal): GradedStudent[] {
  const labels = readLabels(files.files);
  const findSender = (name: string): string => parseSavedName(name).sender.key;
  const bySender = new Map([...labels].map(([name, students]) => [findSender(name), students]));
  const students = new Map<string, GradedStudent>();
  for (const { student, column, result } of journal.lines) {
    const sender = findSender(student);
    for (const label of labels.get(student) ?? bySender.get(sender) ?? [undefined]) {
      const id = label === undefined ? sender : (/\(([^()]+)\)$/.exec(label)?.[1] ?? label);
      const { senders = [], grades = [] } = students.get(label ?? id) ?? {};
      const others = grades.filter((grade) => grade.column !== column);
      students.set(label ?? id, {
        id,
        label,
        senders: [...senders, sender],
        grades: [...others, { column, result }],
      });
    }
  }
  return [...students.values()];
}

/** Reads the ledger (saved state), or else the journal (log of results). @throws UsageError */
export function listGradedStudents(files: ClassFiles, journal: Journal): GradedStudent[] {
  const ledger = readLedger(files);
  return ledger ? listFromLedger(ledger, journal) : listFromJournal(files, journal);
}

/** Returns the grades from both tables, with each student under the same name in both lists. */
export function alignStudents(
  older: readonly GradedStudent[],
  newer: readonly GradedStudent[],
): [ComparedGrade[], ComparedGrade[]] {
  const [before = [], after = []] = [older, newer].map((all) =>
    all.flatMap(({ person }) => person ?? []),
  );
  const pairs = pairPeople(before, after);
  const byKey = new Map<string, GradedStudent[]>();
  const listKeys = ({ label, id, senders }: GradedStudent): string[] => [
    ...new Set([label ?? id, id, ...senders]),
  ];
  for (const old of older) for (const key of listKeys(old)) addTo(byKey, key, old);
  /** Matches by submission name only if at least one of the two students was never on a roster. */
  const findOlder = (target: GradedStudent): GradedStudent | undefined =>
    listKeys(target)
      .flatMap((key) => byKey.get(key) ?? [])
      .find(
        (other) =>
          !target.label ||
          !other.label ||
          (!(target.person && other.person) &&
            (target.label === other.label || target.id === other.id)),
      );
  const counts = new Map<string, number>();
  const nameOf = ({ id }: GradedStudent): string => {
    counts.set(id, (counts.get(id) ?? 0) + 1);
    return counts.get(id) === 1 ? id : `${id} (${counts.get(id)})`;
  };
  const paired = newer.map((latest, i) => ({
    latest,
    student: nameOf(latest),
    old: older[pairs.get(i) ?? -1] ?? findOlder(latest),
  }));
  const taken = new Set(paired.map(({ old }) => old));
  const gone = older.filter((old) => !taken.has(old)).map((old) => ({ student: nameOf(old), old }));
  const list = (student: string, graded: GradedStudent | undefined): ComparedGrade[] =>
    (graded?.grades ?? []).map((grade) => ({ ...grade, student }));
  return [
    [...paired, ...gone].flatMap(({ student, old }) => list(student, old)),
    paired.flatMap(({ student, latest }) => list(student, latest)),
  ];
}
