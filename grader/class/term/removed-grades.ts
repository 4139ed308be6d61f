/**
 * Finds the grades that a restore has removed. The differences between the two ledgers stay in the
 * restored one until a run has finished, so that an interruption can't hide them.
 */
import { isPlaceholder } from '../tables/statuses.ts';
import {
  digestOf,
  type Ledger,
  type LedgerEntry,
  type RemovedGrade,
  type StudentRecord,
} from '../ledger/ledger.ts';

/** Identifies an attempt in any ledger. After a restore, an entry's number may be reused. */
const identifyAttempt = ({ lab, attempt, digest }: LedgerEntry): string =>
  digestOf(JSON.stringify([lab, attempt.name, digest]));

/**
 * Lists the computed scores. Also lists the attempts since the mistaken run that don't count,
 * because the mistake may be the only reason.
 */
function listScores(ledger: Ledger, mistakenRun: number): RemovedGrade[] {
  const entries = new Map(ledger.entries.map((entry) => [entry.number, entry]));
  const later = ledger.entries.filter(
    ({ firstRun, refused }) => firstRun > mistakenRun && !refused,
  );
  return ledger.students.flatMap(({ number, id, label, grades }) =>
    grades.flatMap(({ gradeItem, lab, columnKey, score, source }) => {
      if (score === undefined) return [];
      const { target = gradeItem } =
        ledger.assignments?.find(({ name }) => name === gradeItem) ?? {};
      const own = later.filter(
        ({ owners, gradeItems }) => owners.includes(number) && gradeItems?.includes(gradeItem),
      );
      return [...new Set([entries.get(source?.entryNumber ?? -1), ...own])].map((entry) => {
        const origin = {
          attempt: entry && identifyAttempt(entry),
          downloadPath: entry?.downloadPath ?? '',
          isMistake: [entry?.firstRun, entry?.lastRun].includes(mistakenRun),
        };
        return { id, label, columnKey, run: { gradeItem, lab, target, ...origin } };
      });
    }),
  );
}

/** Lists the manual grades that were entered in the table. */
const listEdits = ({ students, assignments = [] }: Ledger): RemovedGrade[] =>
  students.flatMap(({ id, label, manualEdits }) =>
    [...new Set(assignments.map(({ columnKey }) => columnKey))]
      .filter((columnKey) => !isPlaceholder(manualEdits[columnKey] ?? ''))
      .map((columnKey) => ({ id, label, columnKey })),
  );

const identifyGrade = ({ id, columnKey, run }: RemovedGrade): string =>
  JSON.stringify([id, run ? [run.gradeItem, run.attempt] : columnKey]);

/** Call when `restored` replaces `undone`. */
export function noteRemovedGrades(restored: Ledger, undone: Ledger): void {
  // A backup is restored to undo the run that made it.
  const listGrades = (ledger: Ledger): RemovedGrade[] => [
    ...listScores(ledger, restored.runCount + 1),
    ...listEdits(ledger),
  ];
  const kept = new Set(listGrades(restored).map(identifyGrade));
  const grades = [...(undone.removedGrades ?? []), ...listGrades(undone)];
  restored.removedGrades = grades.filter((grade) => !kept.has(identifyGrade(grade)));
}

export type MissingGrades = {
  readonly lost: readonly RemovedGrade[];
  /** Gone from their column, perhaps on purpose, and graded for a different one by this run. */
  readonly moved: readonly RemovedGrade[];
};

/**
 * Whether a removed score is still missing.
 * @param entry the ledger's entry for the attempt that had the score, if it has one
 */
function isScoreMissing(
  run: NonNullable<RemovedGrade['run']>,
  columnKey: string,
  grades: StudentRecord['grades'],
  entry: LedgerEntry | undefined,
): boolean {
  const scored = grades.filter(({ score }) => score !== undefined);
  if (run.isMistake) {
    if (columnKey && scored.some((grade) => grade.columnKey === columnKey)) return false;
  } else {
    const isGone = run.attempt !== undefined && !entry?.gradeItems?.includes(run.gradeItem);
    if (isGone) return true;
  }
  return !scored.some(({ gradeItem, lab }) => gradeItem === run.gradeItem && lab === run.lab);
}

/**
 * Returns the removed grades that this run hasn't made up for, and forgets them all. A grade is
 * lost if the student now has none, or if its attempt is gone. The mistaken run's attempts are
 * meant to be gone, so any score in their cells will do.
 * @param isResaved whether the instructor may have deleted the mistaken run's column by hand
 */
export function takeLostGrades(
  ledger: Ledger,
  gradedItems: readonly string[],
  isResaved: boolean,
): MissingGrades {
  const { removedGrades = [], students, entries, runCount } = ledger;
  ledger.removedGrades = undefined;
  if (removedGrades.length === 0) return { lost: [], moved: [] };

  const records = new Map(students.map((record) => [record.id, record]));
  const attempts = new Map(entries.map((entry) => [identifyAttempt(entry), entry]));
  const isRegraded = (attempt = ''): boolean => attempts.get(attempt)?.lastRun === runCount;
  const missing = removedGrades.filter(({ id, columnKey, run }) => {
    const { grades = [], savedRow = {} } = records.get(id) ?? {};
    if (!run) return isPlaceholder(savedRow[columnKey] ?? '');
    // If this run had the attempt, it has already explained any missing grade.
    if (isRegraded(run.attempt) && gradedItems.includes(run.gradeItem)) return false;
    return isScoreMissing(run, columnKey, grades, attempts.get(run.attempt ?? ''));
  });

  const isMoved = ({ run }: RemovedGrade): boolean =>
    isResaved && run?.isMistake === true && isRegraded(run.attempt);
  return { lost: missing.filter((grade) => !isMoved(grade)), moved: missing.filter(isMoved) };
}
