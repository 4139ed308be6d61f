/** A later run keeps the salt and the column of its table, and names other flags that differ. */
import { formatMoment } from '../../../class/download/parse-time.ts';
import type { Roster } from '../../../class/people/roster.ts';
import { showKey, type Cells } from '../../../class/tables/cells.ts';
import { findTitle } from '../../../class/tables/gradebook-column.ts';
import type { LatePolicy, Ledger } from '../../../class/term/ledger.ts';
import type { Flags } from '../declarations/index.ts';

/** The flags on which a score depends, as the ledger keeps them. */
export function describeFlags(flags: Flags<'class'>, { due, penalty: late }: LatePolicy): Cells {
  const [{ salt, column, seeds }, base] = [flags, flags.base !== 'mine' && flags.base];
  const all = Object.entries({ salt, column, seeds, base, due: due && formatMoment(due), late });
  return Object.fromEntries(all.flatMap(([flag, one]) => (one ? [[flag, `${one}`]] : [])));
}

const show = (flag: string, { [flag]: value }: Cells): string =>
  value ? `--${flag} ${value.includes(' ') ? `"${value}"` : value}` : `no --${flag}`;

const NO_SALT = 'This run has no --salt. If earlier runs used a salt, pass it again.';

/** @param names the columns of this run, if no `--column` joins them */
export function recallFlags(
  typed: Flags<'class'>,
  policy: LatePolicy,
  names: readonly string[],
  { ledger, roster }: { ledger: Ledger | undefined; roster: Roster | undefined },
): { flags: Flags<'class'>; remarks: string[] } {
  const whole = names.toSorted().join('+');
  const grades = ledger?.students.flatMap((one) => one.grades) ?? [];
  const name = [whole, ...names].find(
    (one) => ledger?.flags?.[one] ?? grades.some(({ gradeItem }) => gradeItem === one),
  );
  const known = ledger?.flags?.[name ?? ''];
  const saved = grades.find((one) => one.gradeItem === name);
  // A ledger of 1.2.0 has only what its grades show.
  const title =
    saved && ledger?.layout.roster.includes(saved.columnKey) && findTitle(showKey(saved.columnKey));
  const shown = { ...(title && { column: title }), ...typed };
  const before = known ?? (saved && describeFlags(shown, saved.latePolicy));
  const { salt } = known ?? Object.values(ledger?.flags ?? {}).at(-1) ?? {};
  const column = name === whole && before?.['column'];
  const isThere =
    column && roster?.header.some((one) => findTitle(one).startsWith(findTitle(column)));
  const flags = { ...(salt && { salt }), ...(isThere && { column }), ...typed };
  const now = describeFlags(flags, policy);
  const old = before ?? now;
  const kept = (['salt', 'column'] as const).filter((flag) => flags[flag] !== typed[flag]);
  const others = Object.keys({ ...old, ...now }).filter((flag) => old[flag] !== now[flag]);
  const remarks = [
    ...kept.map((flag) => `Reusing --${flag} from the previous run.`),
    ...others.map(
      (one) => `The previous run used ${show(one, old)}; this run uses ${show(one, now)}.`,
    ),
    ...(saved && !known && flags.salt === undefined ? [NO_SALT] : []),
  ];
  return { flags, remarks };
}
