import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { GradeReport } from '../../../practice/saved/grade-reports.ts';
import { ROOT } from '../../../course/paths.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';
import { findLine } from '../../support/find-line.ts';

const folder = createSharedFolder('reports-');

const START = path.join(ROOT, 'grader/start.mjs');
const grade = (...args: string[]) =>
  spawnSync(process.execPath, [START, 'grade', ...args], { cwd: ROOT, encoding: 'utf8' });
const read = (file: string): GradeReport =>
  JSON.parse(fs.readFileSync(file, 'utf8')) as GradeReport;

test("a killed grader leaves a report that says it didn't finish", async () => {
  const file = path.join(folder, 'killed.json');
  const args = [START, 'grade', 'lab3', '--solution', '--output', file];
  const child = spawn(process.execPath, args, { cwd: ROOT, stdio: 'ignore' });
  while (!fs.existsSync(file)) await new Promise((resolve) => setTimeout(resolve, 20));
  child.kill('SIGKILL');
  await once(child, 'close');
  expect(read(file)).toMatchObject({ lab: 'lab3', score: 0, of: 100, scenarios: [] });
  expect(read(file).errors?.[0]).toContain('did not finish');
  expect(read(file).notGraded).toContain('Not graded');
});

test('an infinite loop stops its host, and the report locates the loop', () => {
  const file = path.join(folder, 'hangs.xml');
  const entry = path.join(ROOT, 'grader/tests/support/odd-programs/hangs-when-used.ts');
  const flags = ['--seeds', '8', '--format', 'junit', '--output', file];
  expect(grade('3b-no-majority', '--entry', entry, ...flags).status).toBe(1);
  const report = fs.readFileSync(file, 'utf8');
  expect(report).toMatch(/tests="1" failures="1" errors="0"/);
  const line = findLine(fs.readFileSync(entry, 'utf8'), 'while (');
  expect(report).toContain(`hangs-when-used.ts:${line}`);
});

test('--verify confirms a matching report, or shows the first difference', () => {
  const file = path.join(folder, 'verified.json');
  const flags = ['1a-first-call', '--solution'];
  expect(grade(...flags, '--output', file).status).toBe(0);
  const same = grade(...flags, '--verify', file);
  expect(same.stderr).toContain('Matches the report: 3/3, and every run of one scenario.');
  expect(same.status).toBe(0);
  const other = grade(...flags, '--verify', file, '--salt', 'x');
  expect(other.stderr).toMatch(
    /match the report: 1a-first-call ran differently with seed 1: the digest/,
  );
  expect(other.status).toBe(1);
});

test('an exhausted budget gives "not graded" in the exit code and the report', () => {
  const flags = ['--solution', '--budget', '1ms', '--format', 'prairielearn'];
  const { status, stdout } = grade('lab1a', ...flags);
  expect(JSON.parse(stdout)).toMatchObject({
    gradable: false,
    format_errors: [expect.stringContaining('Not graded: 8 scenarios did not finish within the')],
  });
  expect(status).toBe(2);
});

test.each([
  ['--format', 'csv'],
  ['--output', 'x'],
  ['--verify', 'x'],
  ['--budget', '9s'],
])('--watch rejects %s', (flag, value) => {
  const { status, stderr } = grade('lab1', '--watch', flag, value);
  expect(stderr).toContain(`can't be combined with ${flag},`);
  expect(status).toBe(2);
});

test('an unknown format is a usage error, and writes no report', () => {
  const file = path.join(folder, 'none.json');
  const { status, stderr } = grade('lab1', '--format', 'gradescop', '--output', file);
  expect(stderr).toBe('There is no format "gradescop". Did you mean gradescope?\n');
  expect(status).toBe(2);
  expect(fs.existsSync(file)).toBe(false);
});
