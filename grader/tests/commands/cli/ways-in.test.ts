/** A student who begins with Lab 3 or Lab 6 isn't sent to Lab 1. */
import fs from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().useOneHost().skipTypeCheck();
const readProgress = async () => (await course.run(['progress'])).out;
const forgetResults = () => fs.rmSync(course.path('.grades'), { recursive: true, force: true });

beforeEach(async () => {
  await course.run(['reset', 'lab1', '--yes']);
  forgetResults();
});

test('progress and hint follow Lab 6 once its untouched first step is graded', async () => {
  await course.run(['grade', 'lab6a1']);
  expect(await readProgress()).toContain('npm run grade lab6a1');
  expect((await course.run(['hint'])).out).toContain('A client adds tea at n1');
});

test('progress follows Lab 3 if only its code was brought along', async () => {
  await course.run(['reset', 'lab3a1', '--answer', '--yes']);
  forgetResults();
  expect(await readProgress()).toContain('npm run grade lab3a1');
});
