import { relativeToTable } from '../../../class/tables/class-files.ts';
import type { Cells } from '../../../class/tables/cells.ts';
import type { TableColumn } from '../../../class/term/find-overrides.ts';
import { hashVersion, nameTarget, type GradeItem } from '../../../class/term/grade-items.ts';
import type { GradingSession } from '../../../class/term/grading-session.ts';
import { describeFlags } from './describe-flags.ts';
import type { RecalledAssignments } from './recall-assignments.ts';

type Target = RecalledAssignments['targets'][number];

/**
 * Whether an item was graded with different tests than this run uses. Compares only what old
 * ledgers recorded: the flags, and whether there was a suite.
 */
const hasOtherTests = ({ suite, flags }: GradeItem, hasSuite: boolean, now: Cells): boolean =>
  Boolean(suite) !== hasSuite || hashVersion('', flags ?? now) !== hashVersion('', now);

/** Computes the ledger's new entry and flags for one target. */
function describeAssignment(
  { name, item, aliases, lastPolicy, ...asked }: Target,
  { lab, key, formerKey = '' }: TableColumn,
  { ledger, selectedKeys }: GradingSession,
  { settings, tests, savedSuite, savedFlags }: RecalledAssignments,
) {
  const old = ledger.assignments?.find((assignment) => assignment.name === name);
  const flags = (selectedKeys && item?.flags) ?? savedFlags;
  const suite = selectedKeys && old ? old.suite : savedSuite;

  const version = hashVersion(tests, flags);
  const isChanged = item && hasOtherTests(item, suite !== undefined, flags);
  const assumedVersion = old?.assumedVersion ?? (isChanged ? '' : version);
  const legacySalt = settings.seedKey ?? (old ? old.legacySalt : item?.flags?.['salt']);

  const target = nameTarget(asked, settings.only);
  // A run that fills no gradebook column doesn't make the item forget its own.
  const title = savedFlags['column'] ?? item?.column;
  const columnKey = title === savedFlags['column'] ? key : formerKey;
  return {
    old,
    entry: { name, lab, target, columnKey, suite, version, assumedVersion, legacySalt, aliases },
    flags: { ...describeFlags({}, lastPolicy), ...flags, ...(title && { column: title }) },
  };
}

/**
 * Saves this run's assignments in the ledger. A `--student` run keeps the previously saved suite
 * and flags, so that it doesn't affect later runs.
 */
export function recordAssignments(
  session: GradingSession,
  recalled: RecalledAssignments,
  reports: string | undefined,
): void {
  const { ledger, columns, files, list } = session;
  const paths = {
    rosterPath: list.roster && relativeToTable(files, list.roster.file),
    reportsPath: reports === undefined ? '' : relativeToTable(files, reports) || '.',
  };
  ledger.reportsPath = paths.reportsPath || ledger.reportsPath;
  ledger.encoding = session.encoding;
  for (const target of recalled.targets) {
    const column = columns.find(({ name }) => name === target.name);
    if (!column) continue;
    const { old, entry, flags } = describeAssignment(target, column, session, recalled);
    const others = (ledger.assignments ?? []).filter((assignment) => assignment !== old);
    ledger.assignments = [...others, { ...old, ...entry, ...paths }];
    (ledger.flags ??= {})[target.name] = flags;
  }
}
