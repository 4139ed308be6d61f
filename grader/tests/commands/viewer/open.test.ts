import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { findOpener } from '../../../cli/terminal/open-in-browser.ts';
import { readRunPage } from '../../../viewer/file/run-page-file.ts';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().useOneHost();
// Without CI set, each page would open in a browser.
beforeAll(() => void vi.stubEnv('CI', 'true'));
afterAll(() => void vi.unstubAllEnvs());

const MUTANT = 'grader/labs/lab1-rpc/mutants/rpc-02-new-id-each-try.ts';

test('--open writes a page with the first failure and its comparison runs', async () => {
  const { out } = await course.run(['grade', '1b-lost-reply', '--entry', MUTANT, '--open']);
  expect(out).toContain('.grades/runs/1b-lost-reply.html');
  const { runs = [], rules = [] } =
    readRunPage(course.path('.grades/runs/1b-lost-reply.html')) ?? {};
  expect(runs.map(({ name }) => name)).toEqual(['Shrunk run', 'Whole run', 'Reference']);
  expect(rules.map(({ id }) => id)).toContain('one-call-one-id');
});

test("after the program changes, the previous page's run appears as Before", async () => {
  const replay = ['replay', '.grades/failures/1b-lost-reply.json', '--open', '--entry'];
  await course.run([...replay, 'grader/labs/lab1-rpc/mutants/a10-fixed-pause.ts']);
  const { runs = [] } = readRunPage(course.path('.grades/runs/1b-lost-reply.html')) ?? {};
  expect(runs.map(({ name }) => name)).toEqual(['Shrunk run', 'Whole run', 'Reference', 'Before']);
  expect(runs.at(-1)?.partings).toMatchObject([{ from: 'Shrunk run' }]);
});

test("a Lab 7 run isn't compared with the solution, whose protocol may differ", async () => {
  const mutant = 'grader/labs/lab7-project/mutants/no-write-back.ts';
  await course.run(['grade', '7a-half-done', '--entry', mutant, '--open']);
  const { runs = [] } = readRunPage(course.path('.grades/runs/7a-half-done.html')) ?? {};
  expect(runs.map(({ name }) => name)).toEqual(['Shrunk run', 'Whole run']);
});

test('a page is opened only where there is a desktop', () => {
  expect(findOpener({ platform: 'linux', env: {} })).toBeUndefined();
  expect(findOpener({ platform: 'linux', env: { DISPLAY: ':0' } })).toBe('xdg-open');
  expect(findOpener({ platform: 'darwin', env: {} })).toBe('open');
  expect(findOpener({ platform: 'darwin', env: { CI: 'true' } })).toBeUndefined();
});
