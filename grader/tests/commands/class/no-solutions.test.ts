import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { Course } from '../../support/cli/bad-input/course.ts';

/** Some instructors delete the solutions, so these tests use a copy of the course without them. */
const course = new Course().useOneHost();
beforeAll(() => {
  fs.rmSync(course.path('solutions'), { recursive: true });
  const labs = course.path('submissions/ada/labs');
  fs.cpSync(course.path('labs/lab1-rpc'), `${labs}/lab1-rpc`, { recursive: true });
  // Keep this helper only in the submission, so that it can't be mistaken for a course file.
  fs.rmSync(course.path('labs/lab1-rpc/asking.ts'));
  fs.cpSync(course.path('labs/lab4-kv'), `${labs}/lab4-kv`, { recursive: true });
});

const gradeClass = (lab: string) =>
  course.run(['class', 'submissions', lab, '--seeds', '1', '--out', `${lab}.csv`]);

test('a class can be graded without the solutions', async () => {
  expect(await gradeClass('lab1a')).toMatchObject({ code: 0 });
  expect(course.read('lab1a.csv')).toContain('ada,25,');
});

test("a lab that needs an earlier lab's solution says which folder to restore", async () => {
  const { code, out } = await gradeClass('lab4a');
  expect(out).toContain('costs no points again. Restore solutions/lab3-raft.');
  expect([code, fs.existsSync(course.path('lab4a.csv'))]).toEqual([2, false]);
});

test('an autograder can be built without the solutions', async () => {
  for (const name of ['notes', 'package-lock.json'])
    fs.cpSync(path.join(ROOT, name), course.path(name), { recursive: true });
  const { code, out } = await course.run(['gradescope', 'lab1', 'autograder.zip']);
  expect([code, out]).toEqual([0, expect.stringContaining('is an autograder for lab1')]);
});

test("a handout of a lab that needs an earlier lab's solution isn't written", async () => {
  const { code, out } = await course.run(['init', 'handout', '--labs', 'lab4']);
  expect(out).toContain('Restore solutions/lab3-raft.');
  expect([code, fs.existsSync(course.path('handout'))]).toEqual([2, false]);
});
