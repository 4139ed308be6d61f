import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { QUOTED_ANSWER } from '../../support/quoted-answer.ts';
import { OUTDATED, readRecorded } from '../../support/read-recorded.ts';

const README = fs.readFileSync(path.join(ROOT, 'README.md'), 'utf8');
const NOTE_FILE = 'notes/00-start-here.md';
const NOTE = fs.readFileSync(path.join(ROOT, NOTE_FILE), 'utf8');
const course = new Course();

/** A copy of the course as a student first gets it, with the current version and the skeletons. */
const untouched = new Course();
for (const name of ['package.json', 'labs/lab1-rpc']) {
  fs.rmSync(untouched.path(name), { recursive: true });
  fs.cpSync(path.join(ROOT, name), untouched.path(name), { recursive: true });
}

test("the report in note 00 and the README is what a student's commands print", async () => {
  const [, commands = '', printed = ''] =
    /<!-- Printed by: (.*) -->\s+```text.*\n([\s\S]*?)```/.exec(NOTE) ?? [];
  const [reset = [], grade = []] = commands
    .split(' && ')
    .map((command) => command.replace('npm run ', '').replace(' -- ', ' ').split(' '));
  expect(await untouched.run(reset)).toMatchObject({ code: 0 });
  const { out } = await untouched.run(grade);
  expect(out, "the report shows the student's code with its values").toContain('«');
  expect(out, 'the tests for leaks search for this line').toContain(QUOTED_ANSWER);
  // Keep the note's Node version, so that the result doesn't depend on the local one.
  const [node = ''] = /  Node [\d.]+$/m.exec(printed) ?? [];
  const report = `${out.trim().replace(/$/m, node)}\n`;
  const note = NOTE.replace(printed, () => report);
  expect(readRecorded(NOTE_FILE, note), OUTDATED).toBe(note);

  const [opening] = /^✗ at-most-once[^]*?(?=\n {2}Code that)/m.exec(report);
  const readme = README.replace(/(?<=```text\n)[^]*?(?=```)/, () => opening);
  expect(readRecorded('README.md', readme), OUTDATED).toBe(readme);
});

test('a report shows the shrunk failure, its faults, and how to replay it', async () => {
  const server = 'labs/lab1-rpc/server.ts';
  course.change(server, /(isInProgress\([^)]*\): boolean \{\s+)return [^;]+;/, '$1return false;');
  const { out } = await course.skipTypeCheck().run(['grade', '1b-in-progress']);
  expect(out.slice(out.indexOf('✗ at-most-once'))).toMatchSnapshot();
});
