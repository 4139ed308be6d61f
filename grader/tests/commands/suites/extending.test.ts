import fs from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { readCourseVersion } from '../../../class/grading/course-version.ts';
import { encodeSuite, useQueuedSuite } from '../../../class/queue/queued-suite.ts';
import { runCommand } from '../../../cli/main.ts';
import { solutionFolder } from '../../../course/paths.ts';
import type { GradeReport } from '../../../practice/saved/grade-reports.ts';
import { checkSuite } from '../../../suites/check-suite.ts';
import { loadSuite } from '../../../suites/load-suite.ts';
import { readVersionedInputs } from '../../../suites/outside-inputs.ts';
import { LABS } from '../../../labs/index.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';
import { captureOutput } from '../../support/capture-output.ts';

const CALL = "story.addBank(); story.addClients(['c1']); await story.deposit('c1');";

const run = (name: 'grade' | 'gradescope', ...args: string[]) =>
  captureOutput(() => runCommand(name, args));

async function gradeSolution(
  target: string,
  folder: string,
  ...flags: string[]
): Promise<GradeReport> {
  const file = path.join(folder, 'report.json');
  await run(
    'grade',
    target,
    '--solution',
    '--seeds',
    '1',
    '--format',
    'json',
    '--output',
    file,
    ...flags,
  );
  return JSON.parse(fs.readFileSync(file, 'utf8')) as GradeReport;
}

test('a suite adds to the built-in scenarios without changing their runs', async () => {
  const manifest = {
    withCourse: true,
    drop: ['1b-swarm'],
    points: { '1b-ghost': 40 },
    shows: 'nothing',
  };
  const folder = writeTestSuite('lab1', { mine: CALL }, manifest, {
    'rules/index.ts': `export const rules = { rules: [{ id: 'no', sentence: '', from: 'A1' }],
      monitors: [{ rules: ['no'],
        create: (c) => ({ observe: () => c.report('no', '', '', []) }) }] };`,
  });
  const kept = (await gradeSolution('lab1b', folder)).scenarios
    .filter(({ id }) => id !== '1b-swarm')
    .map(({ id, digests, score }) => ({ id, digests, score: id === '1b-ghost' ? 40 : score }));
  const score = kept.reduce((sum, one) => sum + one.score, 0);
  const report = await gradeSolution('lab1b', folder, '--suites', folder);
  expect(report).toMatchObject({ scenarios: kept, score, of: score + 5 });
});

test.each([
  [{ withCourse: true, drop: ['1b-gost'] }, 'drop: 1b-gost'],
  [{ withCourse: true, drop: ['1b-slow-and-busy'] }, "isn't scored"],
  [{ drop: ['1b-ghost'] }, 'withCourse: true'],
  [{ points: { '1b-ghost': 1 } }, 'points: 1b-ghost'],
  [{ withCourse: true, parts: { B: ['1b-ghost'] } }, 'also a built-in'],
  [{ references: ['../other'] }, 'inside the suite'],
])('the manifest %j is rejected', async (manifest, message) => {
  await expect(loadSuite(writeTestSuite('lab1', {}, manifest), LABS)).rejects.toThrow(message);
});

test('a second --suites is rejected', async () => {
  await expect(run('grade', 'lab1', '--suites', 'a', '--suites=b')).rejects.toThrow('only once');
});

test('setting a variable that a suite reads changes its version', async () => {
  const suite = await loadSuite(writeTestSuite('lab1', { mine: 'process.env.FINAL_EXAM' }), LABS);
  const versions = new Set();
  for (const value of [undefined, '1', '2', undefined]) {
    vi.stubEnv('FINAL_EXAM', value);
    versions.add(readCourseVersion(await readVersionedInputs(suite)));
  }
  expect(versions.size).toBe(3);
});

test('imported files, and no others, decide the version and travel to workers', async () => {
  const mine = "await import('../data.json', { with: { type: 'json' } })";
  const load = (files: Record<string, string>) =>
    loadSuite(writeTestSuite('lab1', { mine }, {}, files), LABS);
  const suite = await load({ 'data.json': '1', 'scenarios/draft.ts': '' });
  const sent = await encodeSuite(suite);
  expect(Object.keys(sent)).toEqual(['data.json', 'lab.ts', 'scenarios/mine.ts']);
  const received = await useQueuedSuite(sent, async (one) => one);
  const all = [suite, received, await load({ 'data.json': '2' })];
  const [here, there, changed] = await Promise.all(
    all.map(async (one) => readCourseVersion(await readVersionedInputs(one))),
  );
  expect([there === here, changed === here]).toEqual([true, false]);
  await expect(useQueuedSuite({ '../lab.ts': '' }, async () => {})).rejects.toThrow(
    'outside its folder',
  );
});

test.each([
  ['story.addBank(;', 'scenarios/mine.ts:5'],
  ['story.addBnak()', 'addBnak is not a function'],
  ["await import('../../common.ts')", 'common.ts, which is outside'],
])('a suite with %s gives no zip', async (mine, message) => {
  const folder = writeTestSuite('lab1', { mine }, {}, { '../common.ts': '' });
  const zip = path.join(folder, 'a.zip');
  await expect(run('gradescope', 'lab1', zip, '--suites', folder)).rejects.toThrow(message);
  expect(fs.existsSync(zip)).toBe(false);
});

test("a suite's reference replaces ours in a check, a grade and the zip of a part", async () => {
  const mine = `let said; story.on('say', ({ text }) => (said = text)); ${CALL} assert(said);`;
  const folder = writeTestSuite('lab1', { mine }, { references: ['own'] });
  const suite = await loadSuite(folder, LABS);
  await expect(checkSuite(suite, [])).rejects.toThrow('no folder own');
  fs.cpSync(solutionFolder(suite.lab), path.join(folder, 'own'), { recursive: true });
  fs.appendFileSync(path.join(folder, 'own/client.ts'), "console.log('changed');");
  expect(await checkSuite(suite, [])).toMatchObject({
    programs: ['own'],
    scenarios: [{ rejected: [] }],
  });
  expect((await gradeSolution('lab1', folder, '--suites', folder)).score).toBe(5);
  await run('gradescope', 'lab1b', path.join(folder, 'a.zip'), '--suites', folder);
  const zip = unzipSync(fs.readFileSync(path.join(folder, 'a.zip')));
  expect(strFromU8(zip['run_autograder'] as Uint8Array)).toContain('grade lab1b ');
  expect(Object.keys(zip)).toContain('suite/own/client.ts');
});

test('a check finds unfair tests, and tests that test nothing', async () => {
  const job =
    'story.startJob({ lengths: Array(8).fill(200), workers: 4 }); await story.untilDone();';
  const bodies = {
    unfair: `${job} if (story.mapRuns.length > 8) throw new Error('ran twice');`,
    random: `await story.sleep(Math.random() * 999); ${job}`,
    empty: '',
    typo: `story.nemesis.delay({ to: 'w1' }, 1);
      story.nemesis.drop({ to: 'w9' });
      story.nemesis.beginFault({ kind: 'block', match: { method: 'Mpa' } }); ${job}`,
  };
  const folder = writeTestSuite('lab2', bodies, {}, { 'scenarios/draft.ts': '' });
  const { scenarios, errors, warnings } = await checkSuite(await loadSuite(folder, LABS), []);
  expect(scenarios[0]?.rejected).toContainEqual({ program: 'closures', reason: 'broken' });
  expect(scenarios[1]?.problem).toMatch(/^scenarios\/random.ts:5: .*nondeterministic/);
  expect(errors).toEqual(
    [
      /^scenarios\/typo.ts: a fault names w9, but there is no such node/,
      /typo.ts:6: .*filter/,
      /typo.ts:7: .*filter/,
      /^typo rejects the worked answer for B1 \(no-pair-lost\)/,
    ].map((one) => expect.stringMatching(one)),
  );
  expect(warnings).toEqual(
    [/^empty: .*skeleton/, /draft.ts isn't listed/, /^empty: The final check couldn't finish/].map(
      (one) => expect.stringMatching(one),
    ),
  );
});
