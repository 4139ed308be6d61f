/** What a student can do to their own files must never look like an error in the grader. */
import fs from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { collectOutput, Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().shorten().skipTypeCheck().useOneHost();
const clearGrades = (): void => fs.rmSync(course.path('.grades'), { recursive: true, force: true });

test('the journal moves to labs/ with its old notes, without repeating a copied one', async () => {
  fs.mkdirSync(course.path('.grades'), { recursive: true });
  course.write('.grades/journal.md', '2026-01-01: Copied.\n\n2026-01-02: Only here.\n\n');
  course.write('labs/journal.md', '# Élève\r\n\r\n2026-01-01: Copied.');
  expect((await course.run(['journal'])).out).toMatch(/Only here[^]*Élève[^]*Copied/);

  for (const note of ['First.', 'Second.']) await course.run(['journal', note]);
  const paragraphs = course
    .read('labs/journal.md')
    .trim()
    .split(/\r?\n\r?\n/);
  expect(paragraphs.map((text) => text.replace(/^[\d-]+: /, ''))).toEqual([
    '# Élève',
    'Copied.',
    'Only here.',
    'First.',
    'Second.',
  ]);
});

test("if .grades can't be written, commands say so, and a hint is still given", async () => {
  clearGrades();
  course.write('.grades', '');
  const hint = await course.run(['hint', 'lab1a1']);
  expect(hint).toMatchObject({
    code: 0,
    out: expect.stringMatching(/Hint 1 of[^]*can't be written/),
  });
  const replay = await course.run(['replay', '1a-first-call', '--open']);
  expect(replay.code).toBe(2);
  expect(replay.out).toMatch(/Can't write in \.grades: a file with that name is in the way/);
});

test("a grade doesn't overwrite a reset that happened while it ran", async () => {
  clearGrades();
  course.write(
    'resetter.mjs',
    `import { ChildProcess, spawnSync } from 'node:child_process';
    const { spawn } = ChildProcess.prototype;
    ChildProcess.prototype.spawn = function (options) {
      ChildProcess.prototype.spawn = spawn;
      spawnSync(process.execPath, ['grader/start.mjs', 'reset', 'lab1', '--yes']);
      return spawn.call(this, options);
    };`,
  );
  // The first grade builds the command, which also starts a process.
  await course.run(['grade', 'lab1a1']);
  const resetter = ['--import', pathToFileURL(course.path('resetter.mjs')).href];
  const { out } = await course.run(['grade', 'lab1a2'], resetter);
  expect(out).toMatch(/changed during grading[^]*wasn't saved/);
  expect((await course.run(['progress'])).out).toMatch(/Lab 1 +RPC +0\/100[^]*Next: step A1/);
});

test.each([
  ['let numbers = ;', 'Unexpected ";"'],
  ['misspelled();', 'ReferenceError'],
])('`%s` in the worked example costs only the play that uses it', async (typo, message) => {
  const file = 'labs/lab1-rpc/worked-example.ts';
  const intact = course.read(file);
  course.write(file, `${typo}\n${intact}`);
  const script = `import { createFigureFiles } from './grader/site/figure-files.ts';
    const files = await createFigureFiles({ own: true, onProblem: console.log });
    console.log(...files.keys());
    (0, eval)(files.get('assets/engine-lab1.js'));
    for (const id of ['hasty', 'first-deposit', 'two-generals']) {
      const run = figureEngines.get('lab1').runPlay(id, { longer: 0, list: [] });
      console.log(id + ':', await run.then(({ code }) => 'runs ' + code, String));
    }`;
  course.write('figures.mjs', script);
  const { out } = await collectOutput(course.node(['--import', 'tsx', 'figures.mjs']));
  course.write(file, intact);
  expect(out).toContain(`Some of Lab 1's figures can't run. ${file}:1: ${message}`);
  expect(out).toMatch(new RegExp(`^hasty: Error: .*${file}:1: ${message}`, 'm'));
  // The first of these is defined in the same file as `hasty`.
  expect(out).toMatch(/^first-deposit: runs .*\ntwo-generals: runs /m);
  expect(out).toMatch(/engine-lab1\.js.*engine-lab3\.js.*break-it\.js/);
});

test("a typo in a given file is located, even if the command can't be bundled", async () => {
  const files = ['labs/lab1-rpc/worked-example.ts', 'labs/lab7-project/types.ts'];
  const intact = files.map((file) => course.read(file));
  for (const file of files) course.write(file, 'let numbers = ;\n');
  const { code, out } = await course.run(['notes', '--out', 'site']);
  for (const [i, file] of files.entries()) course.write(file, intact[i]);
  expect(code).toBe(2);
  expect(out).toMatch(/\.ts:1:\d+: ERROR: Unexpected ";"/);
  expect(out).not.toContain('not your fault');
});
