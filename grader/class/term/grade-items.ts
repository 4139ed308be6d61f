/**
 * Lists the *grade items* of a table: the assignments that it has been graded for. An item gets its
 * name once, and keeps it when its suite is edited, moved or replaced. The journal, the decisions
 * file and the reports refer to the item by that name.
 */
import { LABS, scenarioIds } from '../../labs/index.ts';
import type { GradeTarget } from '../../kit/manifest.ts';
import type { Journal, JournalLine } from '../grading/journal.ts';
import { simplifyColumn } from '../people/overrides.ts';
import { showKey, type Cells } from '../tables/cells.ts';
import { findTitle } from '../tables/gradebook-column.ts';
import {
  digestOf,
  type LatePolicy,
  type Ledger,
  type SavedAssignment,
  type SavedSuite,
} from '../ledger/ledger.ts';
import { hasOtherPoints } from './released-points.ts';

/** The assignment behind one of the table's columns. */
export type GradeItem = Pick<
  SavedAssignment,
  'name' | 'lab' | 'target' | 'columnKey' | 'legacySalt' | 'rosterPath' | 'reportsPath'
> & {
  readonly aliases?: readonly string[]; // Undefined if the item was last graded before 1.5.0.
  /** The value of `--column`, if the item fills a column of the gradebook. */
  readonly column: string | undefined;
  /** The custom suite, if any. It's `{}` for ledgers before 1.5.0, which saved no suite details. */
  readonly suite?: Partial<SavedSuite> | undefined;
  /** Undefined in a 1.2.0 ledger, which recorded only the late policy. */
  readonly flags: Cells | undefined;
  readonly latePolicy: LatePolicy;
};

/** Returns `lab1`, `lab1a` or `lab3b1+lab3b2`, or else the scenario that `--only` selects. */
export const nameTarget = (
  { lab, part, pieces = [part?.id ?? ''] }: GradeTarget,
  only?: string,
): string => only ?? pieces.map((id) => lab.id + id.toLowerCase()).join('+');

/** Whether a name is a lab, a part, a step or a sum, rather than the scenario of a trial run. */
export const isTargetName = (name: string): boolean => TARGET_NAME.test(name);

/**
 * Whether two grading targets, such as `lab3b` and `lab3b1`, have a step in common. Returns true if
 * either is a scenario ID, because we don't know which step the scenario belongs to.
 */
export const isOverlapping = (one: string, other: string): boolean =>
  ![one, other].every(isTargetName) ||
  one.split('+').some((a) => other.split('+').some((b) => a.startsWith(b) || b.startsWith(a)));

/** Returns the usual name for a new item, such as `lab1a` or `my-suite-a`. */
export function suggestName(target: GradeTarget, only?: string, suiteName?: string): string {
  if (only !== undefined || suiteName === undefined) return nameTarget(target, only);
  const pieces = (target.pieces ?? [target.part?.id ?? '']).join('+').toLowerCase();
  return pieces ? `${suiteName}-${pieces}` : suiteName;
}

/** If another column already uses `name`, adds the lab ID as a prefix, then a number if needed. */
export function makeNameUnique(name: string, lab: string, items: readonly GradeItem[]): string {
  const taken = new Set(['remarks', ...items.map((item) => simplifyColumn(item.name))]);
  const stem = name.startsWith(lab) ? name : `${lab}-${name}`;
  const numbered = Array.from(taken, (_, i) => `${stem}-${i + 2}`);
  return [name, stem, ...numbered].find((one) => !taken.has(simplifyColumn(one))) ?? name;
}

const BUILT_IN_IDS = new Set(LABS.flatMap(scenarioIds));
const TARGET_NAME = /^lab\d([a-e]\d?)?(\+lab\d[a-e]\d?)*$/;

/**
 * Guesses whether a pre-1.5.0 result came from a custom suite, based on the column name and the
 * scenario IDs.
 */
export const isFromSuite = ({ column, result }: JournalLine): boolean =>
  !(TARGET_NAME.test(column) || BUILT_IN_IDS.has(column)) ||
  result.scenarios.some(({ id }) => !BUILT_IN_IDS.has(id));

/**
 * Infers an item's lab, target and suite, which ledgers didn't record before 1.5.0. The target is
 * parsed from the name that `suggestName` generated.
 */
function inferAssignment(name: string, { entries, flags }: Ledger, journal: Journal) {
  const [latest] = entries
    .filter(({ gradeItems, resultKeys }) => (gradeItems ?? Object.keys(resultKeys)).includes(name))
    .toSorted((a, b) => b.lastRun - a.lastRun);
  if (!latest) return undefined;
  const { lab } = latest;
  const line = journal.lines.findLast(({ column }) => column === name);
  const [first, second] = line?.result.scenarios ?? [];
  const isScenario = BUILT_IN_IDS.has(name) || (first?.id === name && !second);
  const pieces = /-([a-e]\d?(?:\+[a-e]\d?)*)$/.exec(name)?.[1]?.split('+') ?? [''];
  const target =
    isScenario || TARGET_NAME.test(name) ? name : pieces.map((id) => lab + id).join('+');
  const hasSuite =
    target !== name ||
    (line !== undefined && isFromSuite(line)) ||
    // Ledgers from before 1.3.0 have no `flags`.
    (flags?.[name] !== undefined && hasOtherPoints(name, journal.lines));
  return { lab, target, suite: hasSuite ? {} : undefined };
}

/** Lists a table's grade items, the most recently graded first. */
export function listGradeItems(ledger: Ledger | undefined, journal: Journal): GradeItem[] {
  if (!ledger) return [];
  const grades = ledger.students.flatMap((record) => record.grades);
  const savedFlags = new Map(Object.entries(ledger.flags ?? {}));
  const names = new Set([...savedFlags.keys(), ...grades.map(({ gradeItem }) => gradeItem)]);
  const items = [...names].flatMap((name): GradeItem[] => {
    const assignment =
      ledger.assignments?.find((one) => one.name === name) ??
      inferAssignment(name, ledger, journal);
    const flags = savedFlags.get(name);
    const { columnKey = '', latePolicy = {} } = grades.find((one) => one.gradeItem === name) ?? {};
    const isInGradebook = !flags && ledger.layout.roster.includes(columnKey);
    const column = isInGradebook ? findTitle(showKey(columnKey)) : flags?.['column'];
    return assignment ? [{ columnKey, ...assignment, name, column, flags, latePolicy }] : [];
  });
  // An old ledger can have several items in one column. Prefer items that still have grades. Among
  // those, prefer items graded with a suite, since a run without one may have been a mistake.
  const rank = ({ name, suite, columnKey }: GradeItem): number => {
    const index = ledger.assignments?.findIndex((one) => one.name === name) ?? -1;
    if (index >= 0) return index;
    return columnKey === '' ? -3 : suite ? -1 : -2;
  };
  return items.toReversed().toSorted((a, b) => rank(b) - rank(a));
}

/** Hashes the course version together with the values of `--salt`, `--seeds` and `--base`. */
export const hashVersion = (course: string, { salt, seeds, base }: Cells): string =>
  digestOf(JSON.stringify([course, salt, seeds, base]));
