import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../../engine/paths.ts';
import { Course } from '../../support/cli/bad-input/course.ts';

/** The course as some instructors have it: they have removed the solutions. */
const course = new Course();
beforeAll(() => {
  fs.rmSync(course.path('solutions'), { recursive: true });
  const labs = course.path('submissions/ada/labs');
  fs.cpSync(course.path('labs/lab1-rpc'), `${labs}/lab1-rpc`, { recursive: true });
  // What stands in the course is taken for the course's own.
  fs.rmSync(course.path('labs/lab1-rpc/asking.ts'));
  fs.cpSync(course.path('labs/lab4-kv'), `${labs}/lab4-kv`, { recursive: true });
});

const gradeClass = (lab: string) =>
  course.run(['class', 'submissions', lab, '--seeds', '1', '--out', `${lab}.csv`]);

test('without solutions, a class is graded', async () => {
  expect(await gradeClass('lab1a')).toMatchObject({ code: 0 });
  expect(course.read('lab1a.csv')).toContain('ada,25,');
});

test('a lab that needs the reference of an earlier lab says what to put back', async () => {
  const { code, out } = await gradeClass('lab4a');
  expect(out).toContain('to use instead. Restore the folder solutions/lab3-raft.');
  expect(code).toBe(2);
});

test('an autograder is made without them, too', async () => {
  for (const name of ['notes', 'package-lock.json'])
    fs.cpSync(path.join(ROOT, name), course.path(name), { recursive: true });
  const { code, out } = await course.run(['gradescope', 'lab1', 'autograder.zip']);
  expect([code, out]).toEqual([0, expect.stringContaining('is an autograder for lab1')]);
});
