/** Runs the Lab 7 exercise with the commands from its assignment and the manual. */
import fs from 'node:fs';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { readRunPage } from '../../../viewer/file/run-page-file.ts';
import { SHORTEST_RUN, WHOLE_RUN } from '../../../viewer/run-document.ts';
import { Course, type CommandOutput } from '../../support/cli/bad-input/course.ts';
import { findLine } from '../../support/find-line.ts';

const EXERCISE = 'grader/labs/lab7-project/exercise';
const SUITE = `${EXERCISE}/suite`;
const KEPT = '.grades/suites/suite/7b-two-calls.json';
const WITH_SUITE = ['--suites', SUITE, '--jobs', '1'];
const WITH_MISTAKE = [...WITH_SUITE, '--entry', `${EXERCISE}/accept-keeps-promise.ts`];

const course = new Course().skipTypeCheck();
let graded: CommandOutput;
const listGrades = (): string[] =>
  fs
    .readdirSync(course.path('.grades'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.\w+$/.test(name))
    .map((name) => `.grades/${name.replaceAll('\\', '/')}`)
    .toSorted();

beforeAll(async () => {
  // Stops --open from launching a browser.
  vi.stubEnv('CI', '1');
  graded = await course.run(['grade', 'lab7', ...WITH_MISTAKE, '--open']);
});
afterAll(() => void vi.unstubAllEnvs());

test("a custom rule's failure is shrunk, saved under its suite, and opened", () => {
  expect(graded.code).toBe(1);
  expect(graded.out).toContain('✗ promise-covers-accepted (B2)');
  expect(graded.out).toContain(`npm run replay ${KEPT}`);
  const page = '.grades/runs/suite.7b-two-calls.html';
  expect(listGrades()).toEqual([page, '.grades/suites/suite/7b-loss.json', KEPT]);
  const [shortest, whole] = readRunPage(course.path(page))?.runs ?? [];
  expect([shortest?.name, whole?.name]).toEqual([SHORTEST_RUN, WHOLE_RUN]);
  expect(shortest?.events.filter(({ type }) => type === 'send').length).toBeLessThanOrEqual(12);
});

test("the saved failure replays with its suite's rules", async () => {
  const { code, out } = await course.run(['replay', KEPT]);
  expect([code, out]).toEqual([1, expect.stringContaining('✗ promise-covers-accepted')]);
  expect(out).not.toContain('This run differs from');
});

test("a saved failure from elsewhere can't choose which suite runs", async () => {
  course.write('sent.json', course.read(KEPT));
  const { code, out } = await course.run(['replay', 'sent.json']);
  expect([code, out]).toEqual([2, expect.stringContaining('sent.json -- --suites DIR')]);
});

test('the solution passes the suite', async () => {
  const { code, out } = await course.run(['grade', 'lab7', ...WITH_SUITE, '--solution']);
  expect([code, out]).toEqual([0, expect.stringContaining('2 of 2 scenarios')]);
});

test("a failure whose rule was removed isn't reported as fixed", async () => {
  course.change(`${SUITE}/rules/index.ts`, "'promise-covers-accepted'", "'renamed'");
  const { code, out } = await course.run(['replay', KEPT]);
  expect([code, out]).toEqual([
    2,
    expect.stringContaining('no longer has the rule promise-covers-accepted'),
  ]);
});

test('nothing is saved for a hidden scenario', async () => {
  fs.rmSync(course.path('.grades'), { recursive: true });
  course.change(`${SUITE}/lab.ts`, "'lab7',", "'lab7', showsFor: { '7b-loss': 'claim' },");
  const { out } = await course.run(['grade', 'lab7', ...WITH_MISTAKE]);
  expect(out).toContain('0 of 2 scenarios');
  expect(listGrades()).toEqual([KEPT]);
});

test('custom rules that throw or have no monitor are reported', async () => {
  course.change(`${SUITE}/lab.ts`, "'claim'", "'everything'");
  course.change(`${SUITE}/rules/index.ts`, 'accepted === null || ', '');
  const idle = "{ id: 'idle', sentence: '', from: 'B1', note: '' },";
  course.change(`${SUITE}/rules/index.ts`, 'rules: [\n', `rules: [${idle}\n`);
  const { code, out } = await course.run(['grade', '7b-loss', ...WITH_MISTAKE]);
  expect(code).toBe(2);
  const line = findLine(course.read(`${SUITE}/rules/index.ts`), 'ballot <= promised');
  expect(out).toContain(`suite/rules/index.ts:${line}: TypeError`);
  expect(out).toContain('Not graded: the suite has an error');
  expect(out).toContain('No monitor lists the rule idle');
});
