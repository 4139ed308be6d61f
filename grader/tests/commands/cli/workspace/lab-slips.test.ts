/** An author's mistakes in an added lab are reported, and never charged to a student. */
import fs from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { addLab, editFile, editSolution, PROGRAM, TESTS } from './added-lab.ts';
import { buildPages, installHandout } from './own-course.ts';

const top = createSharedFolder('lab-slips-');
const KIT = `${TESTS}/story/index.ts`;
const SCENARIO = `${TESTS}/scenarios/8a-votes.ts`;
const START = 'startCommit(story, objector);';
let course: Folder;

beforeAll(() => {
  course = addLab(top, 'grader/labs/small-lab.patch');
});

function run(...args: string[]) {
  const { code, out } = type(course, ...args);
  return { code, out: out.replaceAll(/\s+/g, ' ') };
}

function addRule(monitor: string): void {
  const rule = `{ id: 'mine', sentence: 'It holds.', watch: ({ after }) => ({ ${monitor} }) }`;
  editFile(course, KIT, 'rules: [', `rules: [${rule}, `);
}

/** Grades the solution, with some code added to its method `outcome`. */
function gradeWith(code: string, ...flags: string[]) {
  const program = editSolution(course, 'async outcome() {', `$& ${code}`);
  editFile(course, PROGRAM, /^[^]*$/, program);
  const graded = run('grade', '8a-votes', '--jobs', '1', '--json', ...flags);
  const [{ verdict, failure }] = JSON.parse(graded.out.slice(graded.out.indexOf('{'))).scenarios;
  return { code: graded.code, verdict, text: failure?.text };
}

const onSend = (code: string): string => `observe({ type }) { if (type === 'send') { ${code} } }`;
const SLOW = 'for (const end = Date.now() + 400; Date.now() < end; );';
const SEND = "void env.rpc.call('p2', 'Ask', null);";

test.each([
  ['loops', onSend('for (;;);'), ''],
  ['loops in a timer', 'observe() { after(1, () => { for (;;); }); }', ''],
  ['leaks', onSend('for (const all = []; ; ) all.push(Array(1e6).fill(0.5));'), ''],
  ['is slow on each of many sends', onSend(SLOW), `for (let i = 0; i < 500; i++) ${SEND}`],
])('a rule that %s withholds the grade, and is named', (_, monitor, code) => {
  addRule(monitor);
  const text = expect.stringMatching(/: the rule mine, at .*, and was stopped$/);
  expect(gradeWith(code)).toEqual({ code: 2, verdict: 'broken', text });
});

test("a scenario's listener that loops withholds the grade", () => {
  editFile(course, SCENARIO, START, `$& story.on('send', () => { for (;;); });`);
  const text = expect.stringContaining('the scenario itself');
  expect(gradeWith('')).toEqual({ code: 2, verdict: 'broken', text });
});

test("a suite's rule that loops is named, with its line", () => {
  const suite = new Folder(path.join(top, 'looping')).write({
    'lab.ts': "export default { lab: 'lab8', parts: { A: ['8a-votes'] } };",
    'scenarios/8a-votes.ts': course.read(SCENARIO),
    'rules/index.ts': `export const rules = {
      rules: [{ id: 'mine', sentence: 'It holds.', from: 'A', note: '' }],
      monitors: [{ rules: ['mine'], create: () => ({ ${onSend('for (;;);')} }) }],
    };`,
  });
  const text = expect.stringContaining('rules/index.ts:3: the rule mine, at');
  expect(gradeWith('', '--suites', suite.top)).toEqual({ code: 2, verdict: 'broken', text });
});

test.each([
  ['by itself', 'for (;;);'],
  ['and sends, which keeps a rule busy', `for (;;) ${SEND}`],
])('a program that loops %s loses its points', { tags: ['gate'] }, (_, code) => {
  addRule(onSend('JSON.parse(JSON.stringify(Array(5000).fill(0.5)));'));
  const text = expect.stringMatching(/^p1, at .* is there an infinite loop/);
  expect(gradeWith(code)).toEqual({ code: 1, verdict: 'hung', text });
});

const NO_COORDINATOR = 'a fault names coordinator, but there is no such node. The nodes are: p1,';

test.each([
  [SCENARIO, START, "$& story.nemesis.cut('p1', 'coordinator');", NO_COORDINATOR],
  [KIT, "{ id: 'same-outcome',", "$& methods: ['Outcome'],", 'has Outcome in methods, but no'],
  [SCENARIO, ": 'commit'", ": 'committed'", "The reference program doesn't pass 8a-votes"],
  [SCENARIO, START, "$& story.nemesis.drop({ method: 'Akk' });", '8a-votes.ts:10: this fault'],
  [SCENARIO, 'points: 40,', '$& seeds: 2,', 'no seed of 8a-votes reaches option 3'],
])('in %s, changing %s to %s is an error', (file, from, to, text) => {
  editFile(course, file, from, to);
  expect(run('check', 'scenarios')).toEqual({ code: 1, out: expect.stringContaining(text) });
});

test('a mistake stops each command that uses the lab, with or without a suite', () => {
  editFile(course, SCENARIO, START, "$& story.nemesis.cut('p1', 'coordinator');");
  const term = new Folder(path.join(top, 'term')).write({
    'download/ada/two-phase.ts': editSolution(course, '', ''),
    'points/lab.ts': "export default { lab: 'lab8', withCourse: true };",
  });
  const before = term.readAll();
  const gradeClass = ['class', term.path('download'), 'lab8', '--out', term.path('grades.csv')];
  for (const args of [
    gradeClass,
    [...gradeClass, '--suites', term.path('points')],
    ['gradescope', 'lab8', term.path('a.zip')],
    ['init', term.path('handout'), '--labs', 'lab8'],
  ]) {
    expect(run(...args)).toEqual({ code: 2, out: expect.stringContaining(NO_COORDINATOR) });
    expect(term.readAll()).toEqual(before);
  }
  const checked = run('suite', 'check', term.path('points'));
  expect(checked).toEqual({ code: 1, out: expect.stringContaining(NO_COORDINATOR) });
});

test("a mistake doesn't stop a student's update", () => {
  const student = new Folder(path.join(top, 'student'));
  expect(run('init', student.top, '--labs', 'lab8').code).toBe(0);
  editFile(course, SCENARIO, START, "$& story.nemesis.cut('p1', 'coordinator');");
  const { code, out } = type(student, 'update', course.top);
  expect([code, out]).toEqual([0, expect.stringContaining('Scores can change')]);
});

test('an autograder has the data that a lab or a suite imports, wherever it is', () => {
  const files = ['data/votes.json', `${TESTS}/tests/votes.json`, 'labs/pictures/points.json'];
  course.write(Object.fromEntries([...files, 'data/unused.json'].map((file) => [file, '[]'])));
  const [first, second, third] = files.map(
    (file) => `import '#course/${file}' with { type: 'json' };`,
  );
  editFile(course, SCENARIO, /^/, `${first}\n${second}\n`);
  const suite = new Folder(path.join(top, 'importing')).write({
    'lab.ts': `${third}\nexport default { lab: 'lab8', withCourse: true };`,
  });
  const { out } = run('gradescope', 'lab8', suite.path('a.zip'), '--suites', suite.top);
  expect(out).toContain('a timeout of 10 minutes. The zip grades with --budget 9m.');
  const names = Object.keys(unzipSync(fs.readFileSync(suite.path('a.zip'))));
  expect(names).toEqual(expect.arrayContaining(files.map((file) => `course/${file}`)));
  expect(names).not.toContain('course/data/unused.json');
});

test('a handout and a site withhold the same text, and the handout has no salt', async () => {
  const note = 'notes/12-raft-log.md';
  const excerpt =
    '1. In class:\n\n   ```ts file=solutions/lab8-commit/two-phase.ts\n   SECRET\n   ```\n';
  editFile(course, note, /$/, `\n${excerpt}`);
  const [official, quick] = ['--salt SECRET', '--seeds 1'].map(
    (flags) => `node grader/start.mjs grade lab8 ${flags}`,
  );
  editFile(
    course,
    'package.json',
    '"scripts": {',
    `$& "official": "${official}", "quick": "${quick}",`,
  );

  const handout = new Folder(path.join(top, 'handout'));
  const { out } = run('init', handout.top, '--labs', 'lab8', '--no-solutions');
  expect(out).toContain('Left out: the script "official" in package.json');
  expect(handout.read('package.json')).toContain('start.mjs grade lab8 --seeds 1');
  const installed = await installHandout(handout);
  const { files } = buildPages(course, { omitsSolutions: true });
  const pages = [handout.read(note), installed.read(note), files['12-raft-log.html']];
  for (const page of pages) expect(page).toContain('leaves out the code');
  const manifests = [handout, installed].map((folder) => folder.read('package.json'));
  expect([...pages, ...manifests].join()).not.toContain('SECRET');
  expect(Object.values(files).join()).not.toMatch(/npm run solution lab\d[a-e]/);
});
