/** Commands report a fault in the grader or on the disk, and write only where they're told. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { makeFolder, zip } from '../../support/class/try-class.ts';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().skipTypeCheck();
const ONE_RUN = ['lab1a', '--only', '1a-first-call', '--seeds', '1', '--jobs', '1'];

const preload = (file: string, query: string): string[] => [
  `--import=${pathToFileURL(path.join(import.meta.dirname, file)).href}?${query}`,
];
const withFault = (fault: string): string[] => preload('break-reading.mjs', fault);

/** Runs a command as npm does if it's typed in `folder`. */
const type = (folder: string, args: string[], nodeFlags: string[] = []) =>
  spawnSync(process.execPath, [...nodeFlags, 'grader/start.mjs', ...args], {
    cwd: course.path('.'),
    env: { ...process.env, INIT_CWD: folder },
    encoding: 'utf8',
  });

const ADA = zip({ '../lab1-rpc/client.ts': course.read('labs/lab1-rpc/client.ts') });
const makeDownload = (): string =>
  makeFolder({
    'in/ada.zip': ADA,
    'in/bert.tar.gz': gzipSync(''),
    'roster.csv': 'Login\nada\nbert',
  });

test('a full disk leaves no salt behind', () => {
  const fullDisk = preload('../cli/bad-input/full-disk.mjs', 'salt');
  const { status, stderr } = type(makeDownload(), ['class', 'in', ...ONE_RUN], fullDisk);
  expect([status, stderr]).toEqual([2, expect.stringContaining('the disk is full')]);
  expect(fs.existsSync(course.path('.grades/salt'))).toBe(false);
});

test('an upload whose reading never ends is named, and the others are graded', () => {
  const top = makeDownload();
  const { stdout } = type(top, ['class', 'in', ...ONE_RUN], withFault('hang'));
  expect(stdout).toContain('Reading "bert.tar.gz" never finished.');
  expect(fs.readFileSync(`${top}/grades.csv`, 'utf8')).toMatch(/^ada,3,.*\r?\nbert,,/m);
});

test('any other promise that never settles is reported', () => {
  const args = ['class', 'in', ...ONE_RUN, '--roster', 'roster.csv'];
  const { status, stderr } = type(makeDownload(), args, withFault('stall'));
  expect([status, stderr]).toEqual([2, expect.stringContaining("The command didn't finish")]);
});

test("a crash while an upload is read doesn't leave the previous student's report", () => {
  const top = makeDownload();
  const grade = (...args: string[]): string[] => [
    'grade',
    ...ONE_RUN,
    '--output',
    'a.json',
    ...args,
  ];
  const read = () => JSON.parse(fs.readFileSync(`${top}/a.json`, 'utf8'));
  type(top, grade('--entry', 'in/ada.zip'));
  expect(read().score).toBe(3);
  expect(type(top, grade('--entry', 'in/ada.zip', '--verify', 'a.json')).status).toBe(0);

  type(top, grade('--entry', 'in/bert.tar.gz'), withFault('crash'));
  expect(read()).toMatchObject({ score: 0, notGraded: expect.stringContaining('did not finish') });
  expect(type(top, grade('--entry', 'in/nobody/index.ts')).status).toBe(2);
  expect(fs.existsSync(`${top}/a.json`)).toBe(false);
});

test('an output goes where it was typed, even if only the course has its folder', () => {
  const top = makeDownload();
  type(top, ['class', 'in', ...ONE_RUN, '--out', 'labs/a.csv', '--reports', 'labs/reports']);
  for (const output of ['labs/a.csv', 'labs/reports']) {
    expect(fs.existsSync(path.join(top, output))).toBe(true);
    expect(fs.existsSync(course.path(output))).toBe(false);
  }
});
