import type { Cells } from '../../../class/tables/cells.ts';
import { hashVersion, nameTarget, type GradeItem } from '../../../class/term/grade-items.ts';
import type { GradingSession } from '../../../class/term/open-session.ts';
import type { RecalledAssignments } from './recall-assignments.ts';

/**
 * Whether an item was graded with different tests than this run uses. Compares only what old
 * ledgers recorded: the flags, and whether there was a suite.
 */
const hasOtherTests = ({ suite, flags }: GradeItem, hasSuite: boolean, now: Cells): boolean =>
  Boolean(suite) !== hasSuite || hashVersion('', flags ?? now) !== hashVersion('', now);

/**
 * Saves this run's assignments in the ledger. A `--student` run keeps the previously saved suite
 * and flags, so that it doesn't affect later runs.
 */
export function recordAssignments(
  { ledger, columns, selectedKeys }: GradingSession,
  { targets, settings, tests, savedSuite, savedFlags }: RecalledAssignments,
): void {
  for (const { name, item, aliases, ...asked } of targets) {
    const column = columns.find((one) => one.name === name);
    if (!column) continue;
    const old = ledger.assignments?.find((one) => one.name === name);
    const flags = (selectedKeys && item?.flags) ?? savedFlags;
    const suite = selectedKeys && old ? old.suite : savedSuite;
    const version = hashVersion(tests, flags);
    const isChanged = item && hasOtherTests(item, suite !== undefined, flags);
    const assumedVersion = old?.assumedVersion ?? (isChanged ? '' : version);
    const legacySalt = settings.seedKey ?? (old ? old.legacySalt : item?.flags?.['salt']);
    const target = nameTarget(asked, settings.only);
    const { lab, key, formerKey = '' } = column;
    // A run that fills no gradebook column doesn't make the item forget its own.
    const title = savedFlags['column'] ?? item?.column;
    const columnKey = title === savedFlags['column'] ? key : formerKey;
    ledger.assignments = [
      ...(ledger.assignments ?? []).filter((one) => one !== old),
      { name, lab, target, columnKey, suite, version, assumedVersion, legacySalt, aliases },
    ];
    // Keep the previous late policy if this run omits it, so that later runs can still warn.
    const { due, late } = item?.flags ?? {};
    (ledger.flags ??= {})[name] = {
      ...(due && late && { due, late }),
      ...flags,
      ...(title && { column: title }),
    };
  }
}
