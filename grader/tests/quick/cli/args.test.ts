import { expect, test } from 'vitest';
import { readArgs as readArgsOn } from '../../../cli/args/args.ts';
import { parseTarget } from '../../../cli/args/targets.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { LABS } from '../../../labs/index.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

/** Pins the platform, because the advice on Windows is quoted for PowerShell. */
const readArgs: typeof readArgsOn = (name, args, env = {}) => readArgsOn(name, args, env, 'linux');

const said = (body: () => unknown): string => {
  try {
    body();
  } catch (error) {
    expect(error).toBeInstanceOf(UsageError);
    return (error as Error).message;
  }
  throw new Error('nothing was refused');
};

test('labs, parts and steps are parsed case-insensitively', () => {
  expect(parseTarget('lab1').part).toBeUndefined();
  expect(parseTarget('lab1b').part?.id).toBe('B');
  expect(parseTarget('LAB1B2').step).toBe('B2');
});

test('the error for an unknown name lists the valid ones', () => {
  const labs = LABS.map(({ id, title }) => `${id} (${title})`).join(', ');
  expect(said(() => parseTarget('lab0'))).toBe(
    `There is no lab "lab0". Did you mean lab1? Available: ${labs}.`,
  );
  expect(said(() => parseTarget('lab1z'))).toMatchInlineSnapshot(
    `"lab1 has no part Z. Available: lab1a, lab1b, lab1c, lab1d, lab1e."`,
  );
  expect(said(() => parseTarget('lab1b9'))).toBe(
    'Part B of lab1 has no step 9. Available: B1 (call IDs), B2 (cache results), ' +
      'B3 (calls in progress), B4 (many pending calls).',
  );
  expect(said(() => readArgs('grade', ['lab1', '--sed', '7']))).toBe(
    'Unknown flag --sed. Did you mean --seed?',
  );
  expect(said(() => readArgs('grade', ['--seed', 'x']))).toMatchInlineSnapshot(
    `"--seed needs a whole number from 1 to 999999999, not "x"."`,
  );
});

test('flags that npm swallowed are detected, and the right command is suggested', () => {
  const env = { npm_config_seed: '7', npm_config_solution: 'true' };
  expect(said(() => readArgs('grade', ['lab1', '7'], env))).toMatchInlineSnapshot(`
    "npm didn't pass on --seed, --solution, because there was no -- before it. Run this instead:

      npm run grade lab1 -- --seed 7 --solution
    "
  `);
});

test.each([
  ['reset', 'lab3b2 --answer', { npm_config_yes: 'true' }, 'lab3b2 -- --yes --answer'],
  ['grade', 'lab1 3 --jobs 3', { npm_config_seed: 'true' }, 'lab1 -- --seed 3 --jobs 3'],
  ['grade', '--jobs 2 lab1', { npm_config_seed: '2' }, '-- --seed 2 --jobs 2 lab1'],
])('the flags that reached %s %s stay behind the --', (name, args, env, advice) => {
  expect(said(() => readArgs(name, args.split(' '), env))).toContain(`npm run ${name} ${advice}\n`);
});

test('the suggested command keeps a path with a space in one piece', () => {
  const env = { npm_config_out: 'a.csv' };
  expect(said(() => readArgs('class', ['my class', 'lab1'], env, 'linux'))).toContain(
    "npm run class 'my class' lab1 -- --out a.csv",
  );
});

test('a `--verbose` that npm swallowed is detected too', () => {
  const env = { npm_config_loglevel: 'verbose' };
  expect(said(() => readArgs('grade', ['lab1a'], env))).toContain(
    'npm run grade lab1a -- --verbose',
  );
  expect(readArgs('grade', ['lab1a', '--verbose'], env).flags.verbose).toBe(true);
});

test("npm's own settings aren't mistaken for swallowed flags", () => {
  const top = createTestFolder('npmrc-');
  writeFiles(top, { '.npmrc': '; comment\r\nloglevel = "verbose"\r\njson\r\nonly=prod ; old\r\n' });
  const settings = {
    npm_config_userconfig: `${top}/.npmrc`,
    npm_config_loglevel: 'verbose',
    npm_config_json: 'true',
    npm_config_only: 'prod',
    npm_config_jobs: 'max',
  };
  expect(readArgs('grade', ['lab1'], settings).flags).toEqual({});
  expect(() => readArgs('grade', ['lab1'], { ...settings, npm_config_only: 'true' })).toThrow(
    "npm didn't pass on --only,",
  );
  const npx = { npm_config_yes: 'true', npm_command: 'exec' };
  expect(readArgs('reset', ['lab1'], npx).flags).toEqual({});
});

test('a value that npm passed as a positional is matched with its flag', () => {
  const env = { npm_config_seed: 'true', npm_config_solution: 'true' };
  expect(said(() => readArgs('grade', ['lab1', '3'], env))).toContain(
    'npm run grade lab1 -- --seed 3 --solution',
  );
});

test("values aren't guessed when npm swallowed several flags", () => {
  const env = { npm_config_out: 'true', npm_config_roster: 'true' };
  const words = ['submissions/', 'lab1', 'roster.csv', 'lab1.csv'];
  expect(said(() => readArgs('class', words, env))).toContain(
    'npm run class … -- --out PATH --roster FILE',
  );
  expect(said(() => readArgs('class', words.slice(0, 3), { npm_config_out: 'true' }))).toContain(
    'npm run class submissions/ lab1 -- --out roster.csv',
  );
});

test('each lab has 100 points, excluding challenges', () => {
  for (const { parts } of LABS) {
    expect(
      parts.filter(({ challenge }) => !challenge).reduce((sum, { points }) => sum + points, 0),
    ).toBe(100);
  }
});
