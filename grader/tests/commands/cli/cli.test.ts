import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { COURSE_TESTS } from '../../../cli/commands/tests.ts';
import { displayPath, ROOT } from '../../../course/paths.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { TEST_TIMEOUT } from '../../../tools/vitest/test-timeout.ts';

/** Runs the CLI in a child process. The status is null if it times out. */
function run(...args: string[]): { status: number | null; out: string } {
  const start = path.join(ROOT, 'grader/start.mjs');
  const env = { ...process.env, NO_COLOR: '1' };
  const { status, stdout, stderr } = spawnSync(process.execPath, [start, ...args], {
    cwd: ROOT,
    env,
    encoding: 'utf8',
    timeout: TEST_TIMEOUT,
  });
  return { status, out: stdout + stderr };
}

test("an invalid command prints no report, so a typo can't become a zero", () => {
  const { status, out } = run('grade', 'lab1', '--json', '--entry', 'submissions/nobody/index.ts');
  expect(out).toBe('There is no file submissions/nobody/index.ts.\n');
  expect(status).toBe(2);
});

test.each(['grade', 'replay'])('%s takes a folder as its entry', (command) => {
  const { status, out } = run(command, '1a-first-call', '--entry', 'solutions/lab1-rpc');
  expect(out).toContain('1a-first-call');
  expect(status).toBe(0);
});

/**
 * Copies an alternate Lab 3 solution to `folder`, without its index.ts. Imports of the provided
 * files are rewritten to point at the path `given`.
 */
function copyRaft(folder: string, given: string): void {
  const from = path.join(ROOT, 'grader/labs/lab3-raft/alternates/minimal');
  for (const file of fs.readdirSync(from)) {
    const text = fs.readFileSync(path.join(from, file), 'utf8');
    const moved = text.replaceAll(/(\.\.\/)+labs\/lab3-raft/g, given);
    if (file !== 'index.ts') fs.writeFileSync(path.join(folder, file), moved);
  }
}

test("given files can be omitted, and are imported from the submission's folder", () => {
  const folder = createTestFolder('own-raft-');
  const graded = (): string => run('grade', '3a-one-vote', '--entry', `${folder}/index.ts`).out;
  copyRaft(folder, '.');
  expect(graded()).toMatch(/✓ +([\d.]+)\/\1 +3a-one-vote/);
  copyRaft(folder, '../labs/lab3-raft');
  expect(graded().replaceAll(/\s+/g, ' ')).toContain(
    'The course supplies ./types.ts, ./service.ts, ./node.ts there.',
  );
});

test('a single scenario can be graded by its ID', () => {
  const { status, out } = run('grade', '1a-first-call', '--solution');
  expect(out).toMatch(/✓ +3\/3 +1a-first-call/);
  expect(status).toBe(0);
});

test('an invalid flag is reported before anything is graded', () => {
  const { status, out } = run('grade', 'lab1', '--seeds', '0');
  expect(out).toBe('--seeds needs a whole number from 1 to 100000, not "0".\n');
  expect(status).toBe(2);
});

function listTestFiles(...filters: string[]): string[] {
  const args = ['node_modules/vitest/vitest.mjs', 'list', ...filters, '--filesOnly', '--json'];
  const { stdout } = spawnSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' });
  return JSON.parse(stdout)
    .map(({ file }) => displayPath(file))
    .toSorted();
}

test('vitest runs only open tests, unless another file is named', () => {
  for (const filters of [[], ['lab1'], ['labs/lab1-rpc/'], ['-t', 'ddmin']])
    expect(new Set(listTestFiles(...filters).map((file) => file.split('/')[0]))).toEqual(
      new Set(['labs']),
    );
  const files = ['grader/tests/quick/engine/host/ddmin.test.ts', 'labs/lab1-rpc/a-client.test.ts'];
  expect(listTestFiles(...files.map((file) => path.join(ROOT, file)))).toEqual(files);
  expect(listTestFiles('ddmin')).toEqual([files[0]]);
});

test('`npm test` runs every test of the course', () => {
  const files = fs.readdirSync(path.join(ROOT, 'grader'), { recursive: true, encoding: 'utf8' });
  const tests = files
    .filter((file) => file.endsWith('.test.ts') && !file.includes('node_modules'))
    .map((file) => `grader/${file.split(path.sep).join('/')}`);
  expect(tests.length).toBeGreaterThan(50);
  expect(listTestFiles(COURSE_TESTS)).toEqual(tests.toSorted());
});
