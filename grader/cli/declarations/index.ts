/** Declares every command's flags, conflicts and help, without importing its implementation. */
import type { CommandDeclaration, FlagValues } from './declare-command.ts';
import { INSTRUCTOR_COMMANDS } from './instructors.ts';
import { MAINTAINER_COMMANDS } from './maintainers.ts';
import { STUDENT_COMMANDS } from './students.ts';

export const COMMANDS = { ...STUDENT_COMMANDS, ...INSTRUCTOR_COMMANDS, ...MAINTAINER_COMMANDS };

export type CommandName = keyof typeof COMMANDS;

/** The flags of one command, with their parsed values. */
export type Flags<Name extends CommandName> = FlagValues<(typeof COMMANDS)[Name]['flags']>;

/** A command's parsed arguments. `words` holds the positional ones. */
export type CommandLine<Name extends CommandName> = {
  readonly words: readonly string[];
  readonly flags: Flags<Name>;
};

export const isCommandName = (name: string): name is CommandName => Object.hasOwn(COMMANDS, name);

type CommandGroup = {
  readonly title: string;
  readonly commands: Readonly<Record<string, CommandDeclaration>>;
};

export const COMMAND_GROUPS: readonly CommandGroup[] = [
  { title: 'For students', commands: STUDENT_COMMANDS },
  { title: 'For instructors', commands: INSTRUCTOR_COMMANDS },
  { title: 'For maintainers', commands: MAINTAINER_COMMANDS },
];

/** Lists a command's flag names. Returns an empty list for an unknown command. */
export const listFlags = (name: string): string[] =>
  isCommandName(name) ? Object.keys(COMMANDS[name].flags) : [];
