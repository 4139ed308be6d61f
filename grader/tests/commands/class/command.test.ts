import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { parseCsv } from '../../../class/tables/csv.ts';
import { createJob, gradeJob } from '../../../class/job/grade-job.ts';
import { readSettings, readTargets } from '../../../cli/commands/class/read-class-args.ts';
import { runKillTest } from '../../../class/kill-test/kill-test.ts';
import { findClassFiles } from '../../../class/tables/class-files.ts';
import { labFolder } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import type { Lab } from '../../../labs/index.ts';
import { captureOutput } from '../../support/capture-output.ts';
import { broken, makeClass, renamed, unchanged } from './make-class.ts';
import { makeFolder } from '../../support/class/try-class.ts';
import { runCommand } from '../../../cli/main.ts';
import { sumPoints } from '../../support/sum-points.ts';

const POINTS = await sumPoints('lab1', '1a-first-call');

/** One scenario and two seeds are enough, since these tests aren't about grading itself. */
const SHORT = ['--only', '1a-first-call', '--seeds', '2'];

const run = (...args: string[]) => captureOutput(() => runCommand('class', args));

test('a second run regrades only the submissions that changed', async () => {
  const top = makeClass({ ada: unchanged, bert: broken });
  const [folder, out, roster] = ['submissions', 'grades.csv', 'roster.csv'].map((name) =>
    path.join(top, name),
  ) as [string, string, string];
  fs.writeFileSync(roster, 'Name,Login\nMary,mary\nBert,bert\nAda,ada\n');
  const args = [folder, '--out', out, '--roster', roster, ...SHORT];
  const readScores = () =>
    parseCsv(fs.readFileSync(out, 'utf8')).map((row) => [row[1], row[2], row[3] !== '']);

  const first = await run(...args);
  expect(first.lines.at(-1)).toContain('2 submissions, 2 new grades, 0 rejected, 0 not graded');
  expect(readScores()).toEqual([
    ['Login', '1a-first-call', true],
    ['mary', '', false],
    ['bert', '0', true],
    ['ada', `${POINTS}`, false],
  ]);

  const old = path.join(top, 'old.csv');
  fs.copyFileSync(path.join(top, 'grades.jsonl'), path.join(top, 'old.jsonl'));
  const client = 'labs/lab1-rpc/client.ts';
  fs.copyFileSync(path.join(folder, 'ada', client), path.join(folder, 'bert', client));
  expect((await run(...args)).lines.at(-1)).toContain('1 new grade');
  expect(readScores()[2]).toEqual(['bert', `${POINTS}`, false]);

  const { lines } = await run('diff', old, out);
  expect(lines[0]).toBe(`bert  1a-first-call  0 → ${POINTS}`);
  expect(lines.at(-1)).toBe('1 changed score.');
});

test.each(['', '\0\0\0'])(
  'output files that a power failure left blank can be overwritten',
  (text) => {
    const ends = ['csv', 'jsonl', 'files.csv', 'remarks.csv'];
    const top = makeFolder(Object.fromEntries(ends.map((end) => [`grades.${end}`, text])));
    for (const named of [{}, { column: 'Lab 1' }])
      expect(() => findClassFiles(named, (typed) => path.join(top, typed))).not.toThrow();
  },
);

test('a file that the command did not write is not overwritten', async () => {
  const top = makeClass({ ada: unchanged });
  const roster = path.join(top, 'roster.csv');
  const list = 'Name,Login,remarks\nAda,ada,\n';
  fs.writeFileSync(roster, list);
  const grading = run(path.join(top, 'submissions'), '--out', roster, ...SHORT);
  await expect(grading).rejects.toThrow('exists, but npm run class did not write it, or');
  const both = run(path.join(top, 'submissions'), '--out', roster, '--roster', roster, ...SHORT);
  await expect(both).rejects.toThrow('--out and --roster are the same file.');
  expect(fs.readFileSync(roster, 'utf8')).toBe(list);
});

test('--only accepts a part or a scenario, and a suite is rejected for the wrong lab', () => {
  const name = (only: string, suite?: Lab) =>
    readTargets(['lab1'], { only }, suite).map(({ lab, part }) => lab.id + (part?.id ?? ''));
  expect([name('lab1b'), name('1a-first-call')]).toEqual([['lab1B'], ['lab1']]);
  expect(readSettings({ only: 'lab1b' })).toEqual({});
  expect(() => name('lab1b', findLab('lab3'))).toThrow('The suite is for lab3, not for lab1.');
});

test('a zero score comes with an explanation', async () => {
  const lab = findLab('lab1');
  const skeletons = lab.parts
    .flatMap((part) => part.files)
    .map((file) => [file, fs.readFileSync(path.join(labFolder(lab), file), 'utf8')]);
  const settings = { only: '1a-first-call', seeds: 1 };
  const gradeClient = async (client?: string) => {
    const own = { ...Object.fromEntries(skeletons), ...(client && { 'client.ts': client }) };
    const { score, remarks } = await gradeJob({
      course: '',
      lab: 'lab1',
      settings,
      files: { lab1: own },
    });
    return [score, ...remarks];
  };
  expect(await gradeClient()).toEqual([
    0,
    'No points: none of the graded steps has been implemented.',
  ]);
  const thrower = "export const createClient = () => { throw new Error('no'); };";
  expect(await gradeClient('export const createClient = () => {}}')).toEqual([
    0,
    expect.stringMatching(/^The program cannot be built, so nothing was graded: /),
  ]);
  expect(await gradeClient(thrower)).toEqual([
    0,
    'No points: 1 of 1 scenarios fail, starting with 1a-first-call: breaks the rule no-throw.',
  ]);
});

test('parts and steps are summed, and a broken earlier lab is reported or replaced', async () => {
  const job = {
    course: '',
    lab: 'lab1',
    settings: { seeds: 1 },
    files: { lab1: { 'client.ts': '}' } },
  };
  const [a, b1, both] = await Promise.all(
    [['A'], ['B1'], ['A', 'A1', 'B1']].map((pieces) => gradeJob({ ...job, pieces })),
  );
  expect(both?.scenarios).toEqual([...(a?.scenarios ?? []), ...(b1?.scenarios ?? [])]);
  expect(both?.of).toBe((a?.of ?? 0) + (b1?.of ?? NaN));

  const labs = { lab4: { 'notes.ts': 'export {};' }, lab3: { 'raft.ts': '}' } };
  const findSubstitutions = async (base?: string) => {
    const settings = readSettings({ only: '4a-first-writes', seeds: 1, ...(base && { base }) });
    return (await gradeJob(createJob({ lab: findLab('lab4') }, labs, settings, ''))).substitutions;
  };
  expect(await findSubstitutions()).toEqual([
    expect.stringMatching(/doesn't build with your Lab 3.*: labs\/lab3-raft\/raft\.ts:1/),
  ]);
  expect(await findSubstitutions('solution')).toBeUndefined();
});

test('a missing file loses points only in the scenarios that need it', async () => {
  const top = makeClass({ ada: unchanged });
  const folder = path.join(top, 'submissions/ada/labs/lab1-rpc');
  const readOwn = (...names: string[]) =>
    Object.fromEntries(
      names.map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]),
    );
  const gradeScenario = async (only: string) => {
    const settings = { only, seeds: 1 };
    const files = { lab1: readOwn('client.ts', 'server.ts') };
    return gradeJob({ course: '', lab: 'lab1', settings, files });
  };
  expect(await gradeScenario('1a-first-call')).toMatchObject({ score: POINTS, remarks: [] });
  expect(await gradeScenario('1d-intent')).toMatchObject({
    score: 0,
    remarks: [
      'No points: none of the graded steps has been implemented.',
      'durable-client.ts was not submitted. Each missing file was replaced by its skeleton, ' +
        'so its code counts as not implemented.',
    ],
  });
});

test('class similar detects a disguised copy', async () => {
  const top = makeClass({ ada: unchanged, eve: renamed });
  const { lines } = await run('similar', path.join(top, 'submissions'), '--only', '1b-ghost');
  // A single scenario isn't enough to tell the worked answers from the solution.
  expect(lines).toContain(
    'the solution, ada, eve and the worked answers: each pair below sends the same messages in ' +
      '100% of the scenarios',
  );
});

test('no grade is lost or duplicated after 20 kills', async () => {
  const outcome = await runKillTest(20);
  expect(outcome).toEqual({ kills: 20, nearWrite: 10, classes: expect.any(Number) });
});
