import { expect, test } from 'vitest';
import { CLIENT, createCourse, releaseNext, SERVER, type Folder, type Texts } from './folders.ts';
import { updateUntilKilled, finishUntilKilled } from './run-killed.ts';

const WORK = { [CLIENT]: 'not committed\n', 'labs/lab1-rpc/mine.ts': 'committed\n' };

function createStudent(): { course: Folder; student: Folder } {
  const course = createCourse();
  const student = course.clone().commit({ ...WORK, [CLIENT]: 'committed\n' });
  return { course: releaseNext(course), student: student.write(WORK) };
}

const PLAN = '.grades/update/plan.json';

/** Asserts that each file is entirely old or entirely new, and that the next update finishes. */
async function expectNoLoss(student: Folder, before: Texts, after: Texts): Promise<void> {
  const left = student.readAll();
  const files = Object.keys({ ...before, ...after, ...left });
  expect(files.filter((file) => ![before[file], after[file]].includes(left[file]))).toEqual([]);
  expect((await student.update('origin')).code).toBe(0);
  expect(student.readAll()).toEqual(after);
  expect(student.git('status', '--porcelain')).toBe(` M ${CLIENT}`);
  expect(student.git('show', `HEAD:${CLIENT}`)).toBe('committed');
}

test('an update killed at any point loses nothing, and the next update finishes it', async () => {
  const { course, student } = createStudent();
  const [before, after] = [student.readAll(), { ...course.readAll(), ...WORK }];
  // Each run starts from the state that the earlier killed runs left behind.
  for (let change = 1; student.read(PLAN) === undefined; change++) {
    expect(student.readAll()).toEqual(before);
    expect(updateUntilKilled(student, 'origin', change)).toBe(true);
  }
  let change = 1;
  for (; change < 100; change++) {
    const copy = student.copy();
    const isKilled = finishUntilKilled(copy, change);
    await expectNoLoss(copy, before, after);
    if (!isKilled) break;
  }
  // The update makes at least 13 changes: eleven files, the git index and the branch.
  expect(change).toBeGreaterThan(13);
  expect(change).toBeLessThan(100);
});

test('keeps edits and commits made after an interrupted update', async () => {
  const { course, student } = createStudent();
  expect(updateUntilKilled(student, 'origin', 8)).toBe(true);
  expect(student.read(PLAN)).toContain(SERVER);
  student.commit({ [SERVER]: 'later\n' });
  expect((await student.update('origin')).code).toBe(0);
  expect(student.readAll()).toEqual({ ...course.readAll(), ...WORK, [SERVER]: 'later\n' });
  expect(student.git('status', '--porcelain')).toBe('');
});
