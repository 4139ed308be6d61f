import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { asksForHelp } from '../../../cli/commands/help.ts';
import { main } from '../../../cli/main.ts';
import { ROOT } from '../../../course/paths.ts';
import { captureOutput } from '../../support/capture-output.ts';

const { scripts, version } = JSON.parse(
  fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'),
) as {
  scripts: Record<string, string>;
  version: string;
};
const commands = Object.keys(scripts).filter(
  (name) => scripts[name]?.includes('start.mjs') && name !== 'help',
);

async function printed(...args: string[]): Promise<string[]> {
  const { code, lines } = await captureOutput(() => main(args));
  expect(code).toBe(0);
  return lines;
}

test.each(commands)('the help for %s has examples and fits 80 columns', async (name) => {
  const lines = await printed(name, '--help');
  expect(lines.join('\n')).toContain(name === 'start' ? '  npm start' : `  npm run ${name}`);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(await printed('help', name)).toEqual(lines);
});

test('help without arguments lists every command', async () => {
  const lines = await printed('help');
  for (const name of commands) expect(lines).toContainEqual(expect.stringMatching(`^  ${name} `));
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test('the installed command takes --help and --version', async () => {
  expect(await printed('--help')).toEqual(await printed('help'));
  expect(await printed('--version')).toEqual([version]);
  expect(await printed('help', '--version')).toEqual([version]);
});

test.each([
  ['grade', 'help', true],
  ['grade', 'lab1 help', true],
  ['grade', '--watch help', true],
  ['grade', '--salt --help', true],
  ['grade', '--salt=x help', true],
  ['grade', 'lab1 --salt help', false],
  ['grade', 'lab1 —salt help', false],
  ['test', '-t help', false],
  ['journal', 'help', true],
  ['journal', '-- help', true],
  ['journal', 'retries did not help', false],
  ['journal', 'help came from the diagram', false],
] as const)('%s %s asks for help: %s', (name, args, expected) => {
  expect(asksForHelp(args.split(' '), name)).toBe(expected);
});

test('help opens with the seven commands that a beginner needs, and repeats none', async () => {
  const names = (await printed('help')).flatMap(
    (line) => /^ {2}([a-z-]+) {2}/.exec(line)?.[1] ?? [],
  );
  expect(names.slice(0, 7)).toEqual([
    'start',
    'grade',
    'hint',
    'replay',
    'play',
    'progress',
    'notes',
  ]);
  expect(names).toEqual([...new Set(names)]);
});
