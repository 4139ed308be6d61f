/** Helpers for tests that add the example lab to a copy of the course. */
import { onTestFinished } from 'vitest';
import type { Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { createOwnCourse } from './own-course.ts';

export const TESTS = 'grader/labs/lab8-commit';
export const PROGRAM = 'labs/lab8-commit/two-phase.ts';

export function addLab(top: string, patch: string): Folder {
  const course = createOwnCourse(top);
  course.git('init');
  course.git('apply', patch);
  type(course, 'check', 'originals', '--fix');
  return course;
}

function replace(text: string, from: string | RegExp, to: string): string {
  const edited = text.replace(from, to);
  if (edited === text && from !== '') throw new Error(`${from} isn't in the file`);
  return edited;
}

/** Returns the solution with one edit, as a student would write it. */
export const editSolution = (course: Folder, from: string | RegExp, to: string): string =>
  replace(course.read('solutions/lab8-commit/two-phase.ts'), from, to).replace(
    '../../labs/lab8-commit/',
    './',
  );

/** Changes a file until the test ends. */
export function editFile(course: Folder, file: string, from: string | RegExp, to: string): void {
  const before = course.read(file);
  onTestFinished(() => void course.write({ [file]: before }));
  course.write({ [file]: replace(before, from, to) });
}

/** Grades the solution with one edit, and returns the exit code, the score and the report. */
export function gradeEdited(course: Folder, from: string | RegExp, to: string, ...flags: string[]) {
  editFile(course, PROGRAM, /^[^]*$/, editSolution(course, from, to));
  const { code, out } = type(course, 'grade', 'lab8', '--jobs', '1', '--verbose', ...flags);
  return { code, score: /commit: (\d+)\/\d+/.exec(out)?.[1], out };
}
