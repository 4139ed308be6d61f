import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { RunTasks } from '../../../class/grading/grade-class.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { writeStandaloneSuite } from '../../../suites/write-suite.ts';
import { readRunPage } from '../../../viewer/file/run-page-file.ts';
import {
  makeFolder,
  PEOPLE,
  ROSTERS,
  runClass,
  within,
  work,
  writeFiles,
} from '../../support/class/try-class.ts';
import { readSampleFile } from '../../support/sample-program.ts';
import { editSource } from '../../../tools/edit-source.ts';

const SALT = 'wEqKrZtLmPoHsNcVbXyA';
const THROWER = "export const createClient = () => { throw new Error('<b>no</b>'); };";

/** Reads every file under a folder, including the run data embedded in HTML pages. */
function readAll(folder: string): Record<string, string> {
  const names = fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).toSorted();
  const files = names.filter((name) => fs.statSync(path.join(folder, name)).isFile());
  const read = (file: string): string =>
    fs.readFileSync(file, 'utf8') + (JSON.stringify(readRunPage(file)) ?? '');
  return Object.fromEntries(
    files.map((name) => [name.replaceAll(path.sep, '/'), read(path.join(folder, name))]),
  );
}

test('reports use saved results, omit the salt, and move when a grade is reassigned', async () => {
  const top = makeFolder({ 'roster.csv': ROSTERS.plain(), 'in/ibrand/client.ts': THROWER });
  const run = { only: '1a-first-call', seeds: 1, salt: SALT, runTasks: 'really' } as const;
  await runClass(top, run);
  const reports = path.join(top, 'reports');
  expect((await runClass(top, { ...run, reports })).said).toContain('0 new grades');

  const all = readAll(reports);
  expect(Object.keys(all).filter((name) => name.includes('/'))).toEqual([
    'ibrand/1a-first-call.html',
    'ibrand/1a-first-call.txt',
  ]);
  expect(all['ibrand/1a-first-call.txt']).toMatch(/✗ no-throw[^]* at labs\/lab1-rpc\/client.ts:1/);
  expect(readRunPage(`${reports}/ibrand/1a-first-call.html`)?.runs[0]?.events).not.toEqual([]);
  expect(all['index.html']).toMatch(/1 of 3 students has a grade[^]*<code>no-throw</);
  expect(all['ibrand/1a-first-call.txt']).toMatch(
    /replay 1a-first-call -- --seed 1 --seed-key \w+$/m,
  );
  for (const secret of [SALT, '--entry', 'partial-failure-'])
    expect(
      Object.keys(all).filter((name) => all[name]?.includes(secret)),
      secret,
    ).toEqual([]);

  writeFiles(top, { 'grades.decisions.csv': 'submission,students\nibrand,oquen\n' });
  await runClass(top, { ...run, reports });
  expect(fs.readdirSync(reports).filter((name) => !name.includes('.'))).toEqual(['oquen']);
});

test('a passing report has no command that needs the salt or the temporary folder', async () => {
  const printer = editSource(
    readSampleFile('labs/lab1-rpc/client.ts'),
    'this.begin(call);',
    "console.log('hello'); $&",
  );
  const top = makeFolder({ 'in/ada/client.ts': printer });
  const reports = path.join(top, 'reports');
  await runClass(top, { only: '1a-first-call', seeds: 1, salt: SALT, runTasks: 'really', reports });
  const text = readAll(reports)['ada/1a-first-call.txt'];
  expect(text).toContain('✓');
  expect(text).not.toContain('npm run replay');
});

test("a report has the student's code for each of two bugs", async () => {
  const top = makeFolder({
    'in/ada/client.ts': THROWER,
    'in/ada/server.ts': "export const createServer = () => { throw new Error('nor this'); };",
  });
  const reports = path.join(top, 'reports');
  await runClass(top, { seeds: 1, salt: SALT, runTasks: 'really', reports });
  const text = readAll(reports)['ada/lab1.txt'];
  const quoted = text
    .split(/^Failure \d of/m)
    .map((part) => /Code that threw.*\n.*\/(\w+\.ts)/.exec(part)?.[1]);
  expect(quoted).toEqual(expect.arrayContaining(['client.ts', 'server.ts']));
});

test('a report omits everything that the suite hides', async () => {
  const top = makeFolder({ 'in/ada/client.ts': THROWER });
  const [suites, reports] = [path.join(top, 'exam'), path.join(top, 'reports')];
  const lab = findLab('lab1');
  writeStandaloneSuite(lab, suites);
  const manifest = fs.readFileSync(`${suites}/lab.ts`, 'utf8');
  writeFiles(suites, { 'lab.ts': editSource(manifest, "shows: 'everything'", "shows: 'nothing'") });
  await runClass(top, { suites, reports, seeds: 1, runTasks: 'really' });
  const all = readAll(reports);
  expect(Object.keys(all).filter((name) => name.includes('/'))).toEqual(['ada/exam.txt']);
  expect(all['ada/exam.txt']).toContain('1 scenario is hidden but still scored.');
  expect(all['ada/exam.txt']).not.toContain('no-throw');
  expect(Object.values(all).join()).not.toContain(lab.example.scenario);
});

test.each([
  ['canvas', 'x_4101_901_a.zip', 'x_LATE_4102_902_a.zip', {}, [',no,', ',yes,']],
  [
    'worksheet',
    'x_5201_assignsubmission_file/a.zip',
    'x_5202_assignsubmission_file/a.zip',
    {},
    ['2026-03-04 13:05,no,', '2026-03-04 13:05,yes,'],
  ],
  [
    'blackboard',
    'Lab 1_ibrand_attempt_2026-03-04-23-59-30_a.zip',
    'Lab 1_oquen_attempt_2026-03-05-01-29-00_a.zip',
    { due: '2026-03-04' },
    ['2026-03-04 23:59,no,0', '2026-03-05 01:29,yes,90'],
  ],
] as const)('times and lateness come from %s', async (name, early, late, flags, times) => {
  const files = within('in', { [early]: work(7), [late]: work(8) });
  const top = makeFolder({ 'roster.csv': ROSTERS[name](), ...files });
  const { read } = await runClass(top, { ...flags, reports: path.join(top, 'reports') });
  const rows = read('reports/hand-ins.csv').slice(1);
  expect(rows.map((row) => row.slice(6, 9).join())).toEqual([...times, ',,']);
  expect(fs.readFileSync(`${top}/reports/index.html`, 'utf8')).toContain('1 submitted late.');
});

test('the overview counts students per score and per rule, and escapes names', async () => {
  const people = [...PEOPLE, { first: '<img src=x>', last: 'Li', login: '../li' }];
  const files = { 'ibrand.zip': work(100), 'oquen.zip': work(95), 'tmarsk.zip': work(90) };
  const top = makeFolder({ 'roster.csv': ROSTERS.plain(people), ...within('in', files) });
  const runTasks: RunTasks = async (tasks, onEnd) => {
    for (const task of tasks) {
      const score = Number(task.job.files['lab1']?.['client.ts']);
      const failed = { id: 'x', score: 0, verdict: 'fail', rule: 'at-most-once' };
      onEnd(task, { score, of: 100, scenarios: score < 100 ? [failed, failed] : [], remarks: [] });
    }
  };
  await runClass(top, { runTasks, reports: path.join(top, 'reports') });
  const page = fs.readFileSync(`${top}/reports/index.html`, 'utf8');
  expect(page).not.toContain('<img');
  const text = page.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ');
  expect(text).toContain('The median is 95 of 100 points');
  expect(text).toContain('100 1 90–99 2 80–89 0');
  expect(text).toMatch(/at-most-once [^.]+\. 2 /);
});

test('--reports rejects a folder with unrelated files, and --due rejects a bad date', async () => {
  const top = makeFolder({ 'in/ada.zip': work(7), 'site/index.html': 'mine' });
  await expect(runClass(top, { reports: `${top}/site` })).rejects.toThrow('Pass a new folder');
  await expect(runClass(top, { reports: `${top}/r`, due: 'Friday' })).rejects.toThrow(
    '--due needs',
  );
});
