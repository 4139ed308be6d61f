/** Follows a student who removes safeguards and goes back. The tests run in order, without git. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';
import { editSource } from '../../../tools/edit-source.ts';

const course = new Course().shorten().useOneHost().skipTypeCheck();
const SERVER = 'labs/lab1-rpc/server.ts';
const SAFEGUARD = 'if (known) return this.repeat(call, known);';
const GO_BACK = 'reset lab1 --restore passed';

/** It has Windows line endings, which must come back too. */
const working = course.read(SERVER).replaceAll('\n', '\r\n');
const withoutSafeguard = editSource(working, SAFEGUARD, '');

async function run(command: string, code = 0): Promise<string> {
  const result = await course.run(command.split(' ').filter((word) => word !== '--'));
  expect(result.code, result.out).toBe(code);
  return result.out;
}

const findLastReset = (out: string): string =>
  out.match(/(?<=npm run )reset .*/g)?.at(-1) ?? 'none';
const listVersions = (): string[] => fs.readdirSync(course.path('.grades/versions/lab1'));

test('before anything has passed, there is nothing to go back to', async () => {
  expect(await run(`${GO_BACK} --yes`, 2)).toContain('No passing version of lab1');
});

test('files, progress and hints come back after two experiments in a row', async () => {
  course.write(SERVER, working);
  await run('grade lab1a1+lab1b2');
  const progress = await run('progress');
  course.write(SERVER, withoutSafeguard);
  await run('grade 1b-lost-reply', 1);
  expect(await run('progress')).toContain('B ✗');
  course.write(SERVER, `${withoutSafeguard}// Real work.\n`);
  // The code still passes another step, which must not make it the version to go back to.
  await run('grade lab1a1');

  const preview = await run(GO_BACK);
  expect(preview.match(/(?<=^ {2})[+-].+/gm)).toEqual([`+    ${SAFEGUARD}`, '-// Real work.']);
  expect(course.read(SERVER)).toContain('Real work');
  const done = await run(findLastReset(preview));
  expect(course.read(SERVER)).toBe(working);
  expect(await run('progress')).toBe(progress);
  expect(await run('hint')).toContain('about step A2');
  await run(findLastReset(done));
  expect(course.read(SERVER)).toBe(`${withoutSafeguard}// Real work.\n`);
});

test('a new step that passes without the safeguard leaves the older version in reach', async () => {
  await run('grade lab1a2');
  const preview = await run(GO_BACK);
  expect(preview).toContain('already match version passed-2');
  await run(`${findLastReset(preview)} --yes`);
  expect(course.read(SERVER)).toBe(working);
  course.write(SERVER, withoutSafeguard);
  await run(`${GO_BACK} --yes`);
  expect(course.read(SERVER), 'the next experiment starts from it').toBe(working);
});

test('an incomplete version is ignored, and only the newest 20 are kept', async () => {
  const findVersion = (number: number) => course.path(`.grades/versions/lab1/passed-${number}`);
  for (let number = 4; number <= 21; number++)
    fs.cpSync(findVersion(2), findVersion(number), { recursive: true });
  fs.rmSync(`${findVersion(21)}/.progress.json`);
  expect(await run(GO_BACK)).toContain('version passed-20 ');
  await run('grade lab1a1');
  expect(listVersions()).toContain('passed-22');
  expect(listVersions()).not.toContain('passed-1');
  expect(listVersions()).toContain('passed-2');
});

test('after an answer, whose steps are all old, any pass saves a first version', async () => {
  await run('reset lab1b2 --answer --yes');
  fs.rmSync(course.path('.grades/versions'), { recursive: true, force: true });
  await run('grade 1a-first-call');
  expect(await run(GO_BACK)).toContain('already match version passed-1');
});
