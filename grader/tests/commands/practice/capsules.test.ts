import fs from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { parseSavedFailure } from '../../../practice/saved/failure-format.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { LABS } from '../../../labs/index.ts';
import { readSampleFile } from '../../support/sample-program.ts';
import { SAVED_FAILURE_VERSION } from '../../../engine/parent/score/saved-failure.ts';

const SERVER = 'labs/lab1-rpc/server.ts';
const CAPSULE = '.grades/failures/1b-in-progress.json';

const course = new Course().shorten().skipTypeCheck().useOneHost();

/** Plants a one-line bug and grades it. */
beforeAll(async () => {
  course.change(SERVER, /(isInProgress\([^)]*\): boolean \{\s+)return [^;]+;/, '$1return false;');
  await course.run(['grade', '1b-in-progress']);
});

const capsule = (): string => course.read(CAPSULE);
const linesWith = (out: string, ...words: string[]): string[] =>
  out.split('\n').filter((line) => words.some((word) => line.includes(word)));

test('a saved failure replays exactly, without the suite that found it', async () => {
  const suites = course.path('grader/labs/lab1-rpc/scenarios');
  fs.renameSync(suites, `${suites}.away`);
  const { out, code } = await course.run(['replay', CAPSULE]);
  const verbose = await course.run(['replay', CAPSULE, '--verbose']);
  fs.renameSync(`${suites}.away`, suites);
  expect(linesWith(out, '✗ at-most-once')).toHaveLength(1);
  expect(linesWith(out, 'This run differs', 'digest')).toEqual([]);
  const { digest } = parseSavedFailure(capsule(), CAPSULE, LABS);
  expect(verbose.out).toContain(`digest ${digest}, `);
  expect(code).toBe(1);
});

test('a replay on changed code reports where the run diverged', async () => {
  const broken = course.read(SERVER);
  course.change(SERVER, '): boolean {\n    return false;', '): boolean {\n    return true;');
  const { out } = await course.run(['replay', CAPSULE]);
  course.write(SERVER, broken);
  expect(out).toMatch(/The run differs from the recorded one after decision \d+ of \d+, which was/);
  expect(out).toContain('differs from the one in the saved failure, because the code has changed');
});

test.each([
  // Only the reference solution's failure reveals that this call is unfair.
  { action: { do: 'invoke', node: 'c1', method: 'outcome', args: ['none'] }, isFixed: true },
  { action: { do: 'forge', from: 'bank', to: 'c1', message: null, after: 1 }, isFixed: false },
])('a replay that is unfair to changed code reruns its seed: $action.do', async (row) => {
  const [saved, broken] = [JSON.parse(capsule()), course.read(SERVER)];
  const last = saved.script.steps.findLast(({ after }) => after !== undefined);
  saved.script.steps.push({ ...last, action: row.action });
  course.write('unfair.json', JSON.stringify(saved));
  if (row.isFixed) course.write(SERVER, readSampleFile(SERVER));
  const { out, code } = await course.run(['replay', 'unfair.json']);
  course.write(SERVER, broken);
  expect(out).toMatch(/isn't a fair test[^]*1b-in-progress with the same seed, 1\./);
  expect(out).toContain(row.isFixed ? '✓ 1b-in-progress  seed 1 passes' : '✗ at-most-once');
  expect(code).toBe(row.isFixed ? 0 : 1);
});

test("a replay's timeline can be filtered by time and node", async () => {
  const { out } = await course.run([
    'replay',
    CAPSULE,
    '--from',
    '0',
    '--to',
    '10',
    '--node',
    'c1',
  ]);
  const timeline = out.slice(0, out.indexOf('✗ at-most-once'));
  const times = [...timeline.matchAll(/^!? *(\d+(?:\.\d+)?) /gm)].map(([, ms]) => Number(ms));
  expect(times.length).toBeGreaterThan(0);
  expect(Math.max(...times)).toBeLessThanOrEqual(10);
  expect(timeline).not.toMatch(/^ *ms +bank/m);
});

test.each([
  ['zz', 'There is no node zz in this run. Its nodes: bank, c1.\n'],
  ['bank,c1', 'Its nodes: bank, c1. Repeat the flag for each node: --node a --node b.\n'],
])('a replay with the unknown node %s lists the valid nodes', async (node, said) => {
  const { out, code } = await course.run(['replay', CAPSULE, '--node', node]);
  expect(out).toContain(said);
  expect(code).toBe(2);
});

test('a saved failure runs first next time, and is deleted once fixed', async () => {
  const broken = course.read(SERVER);
  const still = await course.run(['grade', '1b-in-progress']);
  expect(linesWith(still.out, 'since')).toEqual([]);
  course.write(SERVER, readSampleFile(SERVER));
  const mended = await course.run(['grade', '1b-in-progress']);
  expect(linesWith(mended.out, 'since')).toEqual(['Fixed since the last grade: 1b-in-progress']);
  expect(fs.existsSync(course.path(CAPSULE))).toBe(false);
  course.write(SERVER, broken);
  await course.run(['grade', '1b-in-progress']);
});

test('a saved failure contains no local paths', () => {
  expect(capsule()).not.toContain(course.folder);
});

test.each([
  ['not JSON', () => 'x', 'is not a saved failure: it is not JSON.'],
  ['unrelated JSON', () => '{"a":1}', 'is not a saved failure.'],
  [
    'an older version',
    () => capsule().replace(`"version": ${SAVED_FAILURE_VERSION}`, '"version": 0'),
    `has format version 0, but this grader reads version ${SAVED_FAILURE_VERSION}.`,
  ],
  [
    'a different course version',
    () => capsule().replace(/"course": "[^"]*"/, '"course": "0"'),
    'is from version 0 of the course',
  ],
  [
    'a damaged step',
    () => capsule().replace('"do": "invoke"', '"do": "dance"'),
    'is damaged at script.steps.',
  ],
])('an invalid saved failure (%s) gets an error with advice', async (_, text, said) => {
  const file = '.grades/failures/other.json';
  course.write(file, text());
  const { out, code } = await course.run(['replay', file]);
  expect(out).toContain(`other.json ${said}`);
  expect(out).toContain('Grade again: if the scenario fails, its failure is saved again.');
  expect(code).toBe(2);
});

test("a damaged saved failure doesn't prevent grading", async () => {
  course.write(CAPSULE, 'x');
  const { out, code } = await course.run(['grade', '1b-in-progress']);
  expect(out).toContain('1b-in-progress.json is not a saved failure: it is not JSON.');
  expect(out).toContain('✗ at-most-once');
  expect(code).toBe(1);
  // The failure has been saved again.
  expect(parseSavedFailure(capsule(), 'it', LABS).rule).toBe('at-most-once');
});

test('old rule names in a saved failure are mapped to the current ones', () => {
  const old = capsule().replaceAll('"correct-result"', '"true-answer"');
  expect(old).toContain('"true-answer"');
  expect(parseSavedFailure(old, 'it', LABS).rules).toEqual(
    parseSavedFailure(capsule(), 'it', LABS).rules,
  );
});

test('hint and explain use the last graded program, wherever it is', async () => {
  await course.run(['grade', '1b-in-progress', '--entry', 'labs/lab1-rpc/index.ts']);
  fs.rmSync(course.path('.grades/lab1.json'), { force: true });
  expect((await course.run(['explain'])).out).toContain('1b-in-progress broke this rule:');
  expect((await course.run(['hint'])).out).toContain(
    'about at-most-once, step B3: The code that ran',
  );
});

test('after grading all labs, hint and explain use the suggested lab', async () => {
  const { out } = await course.run(['grade']);
  expect(out).toContain('Next: npm run grade lab1b shows what fails');
  expect((await course.run(['explain'])).out).toContain('When lab1 was last graded,');
  expect((await course.run(['hint'])).out).toContain('about at-most-once, step B3');
});

test('hint uses an official failure that was replayed locally', async () => {
  await course.run(['grade', '1a-first-call']);
  const progress = course.read('.grades/lab1.json');
  const { out } = await course.run(['replay', '1b-in-progress', '--seed', '1', '--seed-key', 'k1']);
  expect(out).toContain('Stuck?   npm run hint');
  fs.rmSync(course.path('.grades/hints.txt'), { force: true });
  expect((await course.run(['hint'])).out).toMatch(
    /about at-most-once, step B3[^]*isInProgress[^]*official\/1b-in-progress\.json/,
  );
  expect(course.read('.grades/lab1.json')).toBe(progress);
});
