import { formatCommand } from '../../course/format-command.ts';
import type { CommandDeclaration, Conflict } from '../declarations/declare-command.ts';

function describeConflict(conflict: Conflict, typed: readonly string[]): string | undefined {
  if (!typed.includes(conflict.flag)) return undefined;
  if ('excludes' in conflict)
    return typed.includes(conflict.excludes) ? conflict.sentence : undefined;
  if ('needs' in conflict) return typed.includes(conflict.needs) ? undefined : conflict.sentence;
  const other = typed.find((flag) => flag !== conflict.flag && !conflict.allowsOnly.includes(flag));
  return other && conflict.describe(other);
}

/** Returns a phrase such as "takes --only and --jobs". */
const describeTakenFlags = (flags: readonly string[]): string =>
  `takes ${flags.map((flag) => `--${flag}`).join(' and ') || 'no flags'}`;

/** Returns an error message if these arguments and flags can't be combined. */
export function findConflict(
  name: string,
  { conflicts = [], tasks = {}, positionalError }: CommandDeclaration,
  [first]: readonly string[],
  flags: readonly string[],
): string | undefined {
  if (first !== undefined && positionalError !== undefined) return positionalError;
  const taken = Object.entries(tasks).find(([task]) => task === first)?.[1];
  const wrong = taken && flags.find((flag) => !taken.includes(flag));
  if (taken && wrong) {
    const command = formatCommand(`${name} ${first}`);
    return `--${wrong} is only for grading: ${command} ${describeTakenFlags(taken)}.`;
  }
  return conflicts.map((one) => describeConflict(one, flags)).find(Boolean);
}
