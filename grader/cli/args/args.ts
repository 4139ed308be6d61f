/**
 * Reads a command line. Node's `parseArgs` does the parsing, so we need no library such as
 * commander. Our own code resolves lab and scenario names, and suggests corrections.
 */
import { parseArgs } from 'node:util';
import { formatCommand } from '../../course/format-command.ts';
import { UsageError } from '../../util/usage-error.ts';
import {
  COMMANDS,
  listFlags,
  type CommandLine,
  type CommandName,
  type Flags,
} from '../declarations/index.ts';
import { findConflict } from './conflicts.ts';
import type { CommandDeclaration } from '../declarations/declare-command.ts';
import { didYouMean, findNearest } from './did-you-mean.ts';
import { describeLostFlags } from './lost-flags.ts';

/** Removes `--`, which pnpm passes on, and fixes pasted flags that start with an en or em dash. */
export const normalizeArgs = (args: readonly string[]): string[] =>
  args.filter((arg) => arg !== '--').map((arg) => arg.replace(/^[-–—]+(?=[a-z]{2})/, '--'));

/** Parses arguments according to the command's declaration. @throws UsageError */
export function readArgs<Name extends CommandName>(
  name: Name,
  args: readonly string[],
  env = process.env,
  platform: string = process.platform,
): CommandLine<Name> {
  const command: CommandDeclaration = COMMANDS[name];
  const { flags: declared = {}, isUnparsed } = command;
  if (isUnparsed) return { words: args, flags: {} };
  const lost = describeLostFlags(name, declared, args, { env, platform });
  if (lost) throw new UsageError(lost);
  const options = Object.entries(declared).map(
    ([flag, { value, many = false }]) =>
      [flag, { type: value === undefined ? 'boolean' : 'string', multiple: many }] as const,
  );
  const { values, positionals, tokens } = parseArgs({
    args: normalizeArgs(args),
    options: Object.fromEntries(options),
    allowPositionals: true,
    // We validate the flags below, to give our own error messages.
    strict: false,
    tokens: true,
  });
  for (const token of tokens) {
    const wrong = token.kind === 'option' && describeFlagError(name, token);
    if (wrong) throw new UsageError(wrong);
    if (token.kind === 'option') reportOverride(token, values[token.name]);
  }
  const flags = Object.entries(values).map(([flag, value]) => [
    flag,
    declared[flag]?.parse?.(String(value), flag) ?? value,
  ]);
  const conflict = findConflict(name, command, positionals, Object.keys(values));
  if (conflict) throw new UsageError(conflict);
  return { words: positionals, flags: Object.fromEntries(flags) as Flags<Name> };
}

type OptionToken = {
  readonly name: string;
  readonly rawName: string;
  readonly value?: string | undefined;
  readonly inlineValue?: boolean | undefined;
};

/**
 * Reports a repeated flag. This is only a warning, because scripts may rely on the last value being
 * used. Repeating `--suites` is an error, because ignoring a suite would give a wrong grade.
 */
function reportOverride({ name, value }: OptionToken, last: unknown): void {
  if (typeof last !== 'string' || last === value) return;
  if (name === 'suites')
    throw new UsageError('--suites can be given only once. List all scenarios in one lab.ts.');
  console.error(`--${name} is given more than once. Only the last value is used.`);
}

/** Returns an error message if a flag is unknown, or its value is missing or unexpected. */
function describeFlagError(command: CommandName, typed: OptionToken): string | undefined {
  const { name: flag, rawName, value, inlineValue } = typed;
  if (!listFlags(command).includes(flag) || !rawName.startsWith('--'))
    return describeUnknownFlag(command, rawName);
  const { flags }: CommandDeclaration = COMMANDS[command];
  const wanted = flags?.[flag]?.value;
  if (wanted === undefined) return inlineValue ? `--${flag} takes no value.` : undefined;
  // Reports print `--salt …` as a placeholder, which users may paste unchanged.
  const isMissing = !value || /^(…|\.{3})$/.test(value) || (!inlineValue && value.startsWith('--'));
  return isMissing ? `--${flag} needs a value: --${flag} ${wanted}` : undefined;
}

function describeUnknownFlag(command: string, typed: string): string {
  const names = listFlags(command).map((flag) => `--${flag}`);
  const others = Object.keys(COMMANDS).filter((one) => listFlags(one).includes(typed.slice(2)));
  const own = formatCommand(command);
  const none =
    others.length > 0
      ? `${typed} is a flag of ${formatCommand(others.join(' or '))}, not of ${own}.`
      : `Unknown flag ${typed}.`;
  const has = names.length > 0 ? `has: ${names.join(' ')}` : 'takes no flags.';
  return none + (didYouMean(typed, names) || ` ${own} ${has}`);
}

/** Returns the positional argument, if any. @throws UsageError if there is more than one */
export function readSingleName(
  command: string,
  words: readonly string[],
  known: readonly string[],
): string | undefined {
  if (words.length < 2) return words[0];
  // The user may have typed a single name with a space in it, so try joining the words.
  const joined = words.join('').toLowerCase();
  // `known` lists parts, such as `lab3a`, but not their steps.
  const isStep = /^lab\d[a-z]\d$/.test(joined) && known.includes(joined.slice(0, -1));
  const meantWord = isStep ? joined : (findNearest(words.join(' '), known) ?? words[0]);
  const meant = formatCommand(`${command} ${meantWord}`);
  throw new UsageError(`${formatCommand(command)} takes only one argument. Try: ${meant}`);
}
