/** Asks the instructor about changes to a column that may be intended, but could cost a grade. */
import { quote } from '../../uploads/submission/items.ts';
import { showKey } from '../tables/cells.ts';
import { pairColumns } from '../tables/pair-columns.ts';
import { isPlaceholder, isSameGrade } from '../tables/statuses.ts';
import { isTargetName } from '../term/grade-items.ts';
import { isSameWork } from '../term/move-grades.ts';
import {
  holdsScores,
  isUsualColumn,
  listScored,
  listTakenTitles,
  listWritten,
  showColumn,
  type ColumnInputs,
} from './audit-columns.ts';
import type { AuditedCell, AuditedTable } from './read-cells.ts';

/** Asks about a column that a suite filled, and that now gets the scores of the built-in tests. */
function askAboutDroppedSuite({ session, hasDefaultTests }: ColumnInputs): string[] {
  const { columns, before, pairs } = session;
  return columns.flatMap(({ key, lab, target }) => {
    const last = before.assignments.findLast(
      (one) => one.lab === lab && (pairs.get(one.columnKey) ?? one.columnKey) === key,
    );
    const isSameTarget = last?.target === target || !isTargetName(last?.target ?? '');
    return hasDefaultTests && last?.suite && isSameTarget
      ? `? ${showColumn(key)} was last graded with a suite, but this run used the built-in ` +
          'tests. Rerun the command with --suites or --no-suites.'
      : [];
  });
}

/**
 * Asks about a column whose scores have all turned up in a new column. Without IDs, that's the only
 * sign that the column was renamed and a different one took its title.
 */
function askAboutTakenTitle({ session }: ColumnInputs, { cells }: AuditedTable): string[] {
  const known = new Set(session.pairs.values());
  const newKeys = session.layout.roster.filter(
    (key) => !known.has(key) && !session.before.columnKeys.includes(key),
  );
  const filled = new Set([...session.columns, ...session.otherColumns].map(({ key }) => key));
  return [...filled].flatMap((key) => {
    const own = listScored(cells, key);
    const countScores = (other: string): number =>
      own.filter((cell) =>
        listWritten(cell).some((score) =>
          isSameGrade(other, cell.record.rosterRow[other], `${score}`),
        ),
      ).length;
    if (countScores(key) > 0) return [];
    const heir = newKeys.find((other) => countScores(other) > own.length / 2);
    return heir === undefined
      ? []
      : `? The export has this table's scores for ${showColumn(key)} in the new column ` +
          `${showColumn(heir)}. If the assignment was renamed, don't import the table. Grade the ` +
          'assignment again, with its new title in --column.';
  });
}

/** Asks about a `--column` that hasn't changed, but now selects a different column. */
const askAboutTakenName = (run: ColumnInputs): string[] =>
  run.session.columns.flatMap(({ key, formerKey = key }) =>
    formerKey !== key && isUsualColumn(run)
      ? `? --column ${quote(run.typedColumn ?? '')} used to select ${showColumn(formerKey)}, and ` +
        `now selects ${showColumn(key)}. If that's a mistake, pass the full header.`
      : [],
  );

/** Matches the grade column of an export that covers only one assignment. */
const GENERIC_TITLE = /^(grade|mark|score|points|points_awarded)$/i;

/** Asks about a gradebook column whose grades give way to those of different work, or a trial. */
function askAboutTakenColumn({ session, items }: ColumnInputs, { cells }: AuditedTable): string[] {
  const { columns, pairs, column, list, isNewWorksheet } = session;
  if (column === undefined || isNewWorksheet) return [];
  return columns.flatMap((own) => {
    const isGeneric =
      GENERIC_TITLE.test(showKey(own.key)) && list.roster?.columns.Moodle === undefined;
    if (isGeneric && !holdsScores(listScored(cells, own.key), own.key)) return [];
    const last = items.find(
      (item) =>
        (pairs.get(item.columnKey) ?? item.columnKey) === own.key &&
        isTargetName(item.target) &&
        !session.before.hiddenItems.has(item.name) &&
        cells.some(({ old }) => old?.grades.some(({ gradeItem }) => gradeItem === item.name)) &&
        (!isSameWork(item, own) || (item.lab === own.lab && !isTargetName(own.target))),
    );
    return !last
      ? []
      : `? ${showColumn(own.key)} had the grades for ${last.target}, and now has those for ` +
          `${own.target}. If that's a mistake, don't import the table. Grade ${last.target} again.`;
  });
}

/** Asks about a new worksheet that has inherited grades or edits from the previous one. */
function askAboutNewWorksheet({ session, items }: ColumnInputs, { cells }: AuditedTable): string[] {
  const [own] = session.columns;
  const [last] = items;
  if (!own || !session.isNewWorksheet || session.column === undefined) return [];
  const isCarried = ({ key, exported, record, old }: AuditedCell): boolean =>
    exported !== undefined &&
    old !== undefined &&
    (old.grades.some((one) => one.gradeItem === own.name && one.columnKey === key) ||
      // After a run without `--column`, nothing says whose edits these are.
      (last?.column === undefined && key in old.manualEdits && key in record.manualEdits));
  return cells.some(isCarried)
    ? [
        '? This is a different worksheet, but earlier grades or edits carry over to it. If it is ' +
          'for a separate assignment, undo this run, and pass a new file to --out.',
      ]
    : [];
}

/** Before 1.6.0, a lab's worksheets shared their edits, so the ledger can't say whose they are. */
function askAboutSharedEdits({ session, items }: ColumnInputs): string[] {
  const { ledger, list } = session;
  // Every run of a later version saves `seenDecisions`.
  if (ledger.seenDecisions || list.roster?.columns.Moodle === undefined) return [];
  const labs = items.flatMap(({ lab, target, column }) =>
    column && isTargetName(target) ? lab : [],
  );
  const shared = labs.find((lab, i) => labs.indexOf(lab) < i);
  const labels = ledger.students
    .filter(
      ({ manualEdits, suspendedEdits }) =>
        Object.keys({ ...manualEdits, ...suspendedEdits }).length > 0,
    )
    .map(({ label }) => label);
  return shared === undefined || labels.length === 0
    ? []
    : [
        `? An earlier version didn't record which ${shared} worksheet your edits were ` +
          `for. In each worksheet, check the grades and feedback of ${labels.join(', ')}.`,
      ];
}

const listGrades = (cells: readonly AuditedCell[]): string =>
  cells.map(({ record, previous = '' }) => `${quote(previous)} for ${record.label}`).join(', ');

/** Asks about the edits in a column that an assignment has left, since they may be meant for it. */
const askAboutLeftEdits = ({ session }: ColumnInputs, { cells }: AuditedTable): string[] =>
  session.columns.flatMap(({ name, target, key, formerKey = key }) => {
    if (!isTargetName(target)) return [];
    const left = cells.filter(
      (cell) =>
        cell.key === formerKey &&
        cell.old?.manualEdits[cell.oldKey] !== undefined &&
        cell.record.manualEdits[key] === undefined,
    );
    return session.column === undefined || formerKey === key || left.length === 0
      ? []
      : `? These edits didn't move from ${showColumn(formerKey)}: ${listGrades(left)}. ` +
          `If they belong to ${name}, move them to ${showColumn(key)}.`;
  });

/** Whether a grade that was in this cell has been hidden, to make way for another assignment. */
const hasNewOwner = ({ record, old, oldKey }: AuditedCell): boolean =>
  record.grades.some(
    ({ gradeItem, columnKey }) =>
      columnKey === '' &&
      old?.grades.some((grade) => grade.gradeItem === gradeItem && grade.columnKey === oldKey),
  );

/** Whether the previous table showed a manual grade from the gradebook, and this one doesn't. */
function isManualGradeGone(cell: AuditedCell): boolean {
  const { key, text, previous, old, oldKey } = cell;
  return (
    isSameGrade(key, previous, old?.rosterRow[oldKey]) &&
    ![text, ...listWritten(cell)].some((grade) => isSameGrade(key, previous, `${grade}`))
  );
}

/** Lists the cells that lost a manual grade, if their column seems to have been recreated. */
function listEmptiedCells(
  { session }: ColumnInputs,
  column: readonly AuditedCell[],
): AuditedCell[] {
  // The manual grades of a different assignment aren't missing.
  if (session.isNewWorksheet || column.some(hasNewOwner)) return [];
  if (!column.every(({ exported = '' }) => isPlaceholder(exported))) return [];

  const filled = column.filter(({ old, oldKey }) => !isPlaceholder(old?.rosterRow[oldKey] ?? ''));
  const lost = filled.filter(isManualGradeGone);
  const oldKey = lost[0]?.oldKey;
  if (oldKey === undefined) return [];
  // Clearing only the manual grades is the usual way to get the computed scores.
  const isRecreated =
    lost.length < filled.length || !pairColumns([], [oldKey], session.list.roster).has(oldKey);
  return isRecreated ? lost : [];
}

/** Asks about the manual grades of a column that seems to have been deleted and recreated. */
function askAboutEmptiedColumn(run: ColumnInputs, { cells }: AuditedTable): string[] {
  const { columns, otherColumns } = run.session;
  const keys = new Set([...columns, ...otherColumns].map(({ key }) => key));
  return [...keys].flatMap((key) => {
    const own = cells.filter((cell) => cell.key === key && cell.exported !== undefined);
    const lost = listEmptiedCells(run, own);
    return lost.length === 0
      ? []
      : `? ${showColumn(key)} is now empty in the gradebook, so these manual grades are gone: ` +
          `${listGrades(lost)}. To keep one, enter it in the table.`;
  });
}

/** Lists the previous table's columns that had grades or edits, and that this table leaves out. */
function listHiddenKeys({ session }: ColumnInputs, { keys }: AuditedTable): string[] {
  const { before, pairs, columns } = session;
  const used = [...before.rows.values()].flatMap(({ grades, manualEdits }) => [
    ...grades.map(({ columnKey }) => columnKey),
    ...Object.keys(manualEdits),
  ]);
  return [...new Set(used)].filter(
    (key) =>
      before.columnKeys.includes(key) &&
      !keys.includes(pairs.get(key) ?? key) &&
      !columns.some(({ formerKey }) => formerKey === key),
  );
}

/** Without a ledger, a column that has left the export may be the one with the earlier grades. */
function askAboutUnknownColumns(run: ColumnInputs, table: AuditedTable): string[] {
  const { before, columns } = run.session;
  const isNew = columns.some(({ key }) => !before.columnKeys.includes(key));
  const hidden = run.items.length === 0 && isNew ? listHiddenKeys(run, table) : [];
  if (hidden.length === 0) return [];
  return [
    `? This table has no ledger, and the export lacks its ${hidden.map(showColumn).join(', ')}. ` +
      'If the assignment was renamed, regrade every download, and copy any manual grades from ' +
      'the backup.',
  ];
}

export const askAboutColumns = (run: ColumnInputs, table: AuditedTable): string[] => [
  ...askAboutDroppedSuite(run),
  ...askAboutTakenName(run),
  ...askAboutTakenColumn(run, table),
  ...askAboutNewWorksheet(run, table),
  ...askAboutSharedEdits(run),
  ...askAboutLeftEdits(run, table),
  ...askAboutEmptiedColumn(run, table),
  ...askAboutTakenTitle(run, table),
  ...listTakenTitles(run, table.cells).map((line) => `? ${line}`),
  ...askAboutUnknownColumns(run, table),
];

export const describeHiddenColumns = (run: ColumnInputs, table: AuditedTable): string[] =>
  listHiddenKeys(run, table).map(
    (key) => `The export has no column ${showColumn(key)}, so the table no longer shows it.`,
  );
