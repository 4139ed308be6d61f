import { expect, test } from 'vitest';
import { readArgs } from '../../../cli/args/args.ts';
import type { CommandDeclaration } from '../../../cli/declarations/declare-command.ts';
import { checkCommands } from '../../../cli/commands/check/check-commands.ts';
import { formatCommandsPage } from '../../../cli/commands/check/commands-page.ts';
import { COMMANDS, type CommandName } from '../../../cli/declarations/index.ts';
import { ROOT } from '../../../course/paths.ts';
import { readTree } from '../../../tools/check/tree.ts';

const declared = Object.entries(COMMANDS) as [CommandName, CommandDeclaration][];

test.each(declared)('%s accepts its examples, but no conflicts', (name, command) => {
  const { examples, flags = {}, conflicts = [] } = command;
  const read = (...typed: string[]) => {
    const args = typed.flatMap((flag) => [`--${flag}`, ...(flags[flag]?.value ? ['1'] : [])]);
    return readArgs(name, args, {});
  };
  const listNeeded = (flag: string) =>
    conflicts.flatMap((one) => (one.flag === flag && 'needs' in one ? one.needs : []));
  for (const [typed] of examples)
    expect(() => readArgs(name, typed.match(/\S+/g) ?? [], {})).not.toThrow();
  for (const { flag, ...conflict } of conflicts) {
    if ('excludes' in conflict) {
      expect(() => read(flag, conflict.excludes)).toThrow(conflict.sentence);
      expect(Object.keys(read(flag).flags)).toEqual([flag]);
    } else if ('needs' in conflict) {
      expect(() => read(flag)).toThrow(conflict.sentence);
      expect(Object.keys(read(flag, conflict.needs).flags)).toEqual([flag, conflict.needs]);
    } else {
      const own = [flag, ...listNeeded(flag)];
      for (const other of Object.keys(flags).filter((one) => !own.includes(one)))
        if (conflict.allowsOnly.includes(other))
          expect(() => read(...own, other, ...listNeeded(other))).not.toThrow();
        else expect(() => read(...own, other)).toThrow(conflict.describe(other));
    }
  }
});

test('the commands page says which commands require a clone', () => {
  const sections = formatCommandsPage().split('\n### ');
  const listCommands = (requirement: string): unknown[] =>
    sections.filter((text) => text.includes(requirement)).map((text) => text.split('\n')[0]);
  expect(listCommands('Requires a clone.')).toEqual(['check', 'matrix', 'soak', 'bench']);
  expect(listCommands('Requires a clone or the package.')).toEqual(['init', 'gradescope']);
});

test('a command receives parsed flag values', () => {
  const { words, flags } = readArgs('grade', ['lab1', '--seeds', '7', '--budget=2m', '--json'], {});
  expect([words, flags]).toEqual([['lab1'], { seeds: 7, budget: 120_000, json: true }]);
  const shown = readArgs('replay', ['--from', '0', '--node', 'a', '--node', 'b'], {});
  expect(shown.flags).toEqual({ from: 0, node: ['a', 'b'] });
});

test('the check finds mismatches in the scripts, launcher and commands page', () => {
  const tree = readTree(ROOT);
  const read = (file: string): string => tree.read(file).replaceAll('journal', 'diary');
  expect(checkCommands({ ...tree, read }).map(({ file, text }) => `${file} ${text}`)).toEqual([
    'package.json lacks the script "journal": "node grader/start.mjs journal".',
    'package.json has the script "diary", but no such command is declared.',
    'grader/bundled-cli.mjs names "diary", but no such command is declared.',
    expect.stringMatching(/^docs\/commands.md doesn't match/),
  ]);
});
