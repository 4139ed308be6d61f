/** Tells the instructor which flags a run reuses, and which differ from the previous run. */
import path from 'node:path';
import { quote } from '../../../uploads/submission/items.ts';
import type { Cells } from '../../../class/tables/cells.ts';
import type { GradeItem } from '../../../class/term/grade-items.ts';
import { formatPolicy } from '../../../class/term/late-policies.ts';
import type { LatePolicy, SavedSuite } from '../../../class/ledger/ledger.ts';
import { quoteForShell } from '../../../util/quote-for-shell.ts';
import { toTypedPath } from '../../args/typed-path.ts';
import type { Flags } from '../../declarations/index.ts';
import { isInColumn, type ItemMatch, type KnownTable } from './find-grade-item.ts';

/** Returns the flags that the ledger saves for each grade item, in their stored form. */
export function describeFlags(flags: Flags<'class'>, policy: LatePolicy): Cells {
  const { salt, column, seeds } = flags;
  const base = flags.base !== 'mine' && flags.base;
  const all = Object.entries({ salt, column, seeds, base, ...formatPolicy(policy) });
  return Object.fromEntries(all.flatMap(([flag, one]) => (one ? [[flag, `${one}`]] : [])));
}

const showFlag = (flag: string, value: string | undefined): string =>
  value ? `--${flag} ${value.includes(' ') ? `"${value}"` : value}` : `no --${flag}`;

export const showSuite = (suite: GradeItem['suite'], { folder }: KnownTable): string =>
  suite?.path === undefined
    ? suite
      ? 'a suite'
      : 'the built-in tests'
    : `--suites ${quoteForShell(toTypedPath(path.resolve(folder, suite.path)))}`;

/** The values that a run uses for each flag. Students may have different deadlines. */
export type UsedFlags = {
  readonly [Flag in keyof Flags<'class'>]?: readonly (string | undefined)[];
};

/** Says in one line which of these flags came from earlier runs. Never shows the salt. */
export function describeReused(typed: Flags<'class'>, used: UsedFlags): string[] {
  const reused = Object.entries(used).flatMap(([flag, values]) => {
    const [value, other] = new Set(values.filter(Boolean));
    if (value === undefined || typed[flag as keyof UsedFlags] !== undefined) return [];
    if (other !== undefined) return `each student's --${flag}`;
    return flag === 'salt' ? 'the salt' : showFlag(flag, value);
  });
  return reused.length > 0 ? [`Reusing from earlier runs: ${reused.join(', ')}.`] : [];
}

/** Lists the flags that differ from the item's last run. A late policy is never dropped. */
export function describeFlagChanges(typed: Flags<'class'>, now: Cells, item?: GradeItem): string[] {
  const inferred = { ...(item?.column && { column: item.column }), ...typed };
  const old = item ? (item.flags ?? describeFlags(inferred, item.latePolicy)) : now;
  return Object.keys({ ...old, ...now })
    .filter((flag) => old[flag] !== now[flag] && (now[flag] || !['due', 'late'].includes(flag)))
    .map((flag) =>
      flag === 'salt'
        ? 'This run uses a different salt from the previous one.'
        : `The previous run used ${showFlag(flag, old[flag])}; this run uses ` +
          `${showFlag(flag, now[flag])}.`,
    );
}

/** `--seeds` is for trials, so it's the only flag that affects scores and isn't reused. */
export const listOmittedFlags = (typed: Flags<'class'>, item?: GradeItem): string[] =>
  item?.flags?.['seeds'] && typed.seeds === undefined
    ? [showFlag('seeds', item.flags['seeds'])]
    : [];

/**
 * Warns if a new suite resembles an earlier suite. The instructor may have meant to replace the
 * earlier suite instead of adding a column.
 */
export const askAboutLookalikes = ({ query, item }: ItemMatch, table: KnownTable): string[] =>
  table.items
    .filter(
      ({ lab, name }) =>
        !item && query.column === undefined && lab === query.lab && name === query.name,
    )
    .filter(({ suite }) => suite?.scenarios?.some((id) => query.suite?.scenarios.includes(id)))
    .map(
      (other) =>
        `? This suite resembles that of ${quote(other.column ?? other.name)}, whose scores are ` +
        'unchanged. If it should replace that suite, copy it over the earlier folder, delete the ' +
        `new column, and rerun with ${showSuite(other.suite, table)}.`,
    );

const EARLIER_REPORTS =
  'Until you regrade the other downloads, their reports show what the earlier suite allowed.';

export function describeSuiteChanges(
  { reports }: Flags<'class'>,
  now: SavedSuite | undefined,
  { suite: old, reportsPath }: GradeItem,
  table: KnownTable,
): string[] {
  const before = showSuite(old, table);
  const after = showSuite(now, table);
  const isChanged = now && old?.digest && old.digest !== now.digest;
  const isNewlyRecorded = now && old && old.path === undefined;
  return [
    ...(before === after || isNewlyRecorded
      ? []
      : [`The previous run used ${before}; this run uses ${after}.`]),
    ...(isChanged ? ['The suite has changed since the previous run.'] : []),
    ...(isChanged && (reports ?? reportsPath) ? [EARLIER_REPORTS] : []),
  ];
}

/**
 * Describes the lab's other columns, which were graded with different tests. The instructor may
 * have meant to update one of those columns.
 */
export const describeSiblings = (
  { query, item, previous }: ItemMatch,
  now: SavedSuite | undefined,
  table: KnownTable,
): string[] =>
  table.items
    .filter((other) => other.lab === query.lab && other !== item && other !== previous)
    .filter((other) => !isInColumn(other, query, table))
    .filter((other) => (now ? !item && other.target === query.target : other.suite))
    .map(
      (other) =>
        `${quote(other.column ?? other.name)} was graded with ${showSuite(other.suite, table)}. ` +
        `This run uses ${showSuite(now, table)}, for a separate column.`,
    );
