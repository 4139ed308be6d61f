/** A lab that is based on the example of release 1.10.0, which predates `#kit/lab`. */
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../../../engine/paths.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import type { Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { addLab, editFile, gradeEdited, TESTS } from './added-lab.ts';

const SCENARIO = `${TESTS}/scenarios/8a-restart.ts`;
const FORGETS = [/env.disk.save.*/, ''] as const;
const top = createSharedFolder('older-lab-');
let course: Folder;

beforeAll(() => {
  course = addLab(top, path.join(ROOT, 'grader/tests/support/small-lab-1.10.0.patch'));
});

test('its solution passes, and its skeleton is not started', () => {
  expect(type(course, 'grade', 'lab8', '--solution').out).toContain('Two-phase commit: 100/100');
  expect(type(course, 'grade', 'lab8').out).toContain('Not started');
});

test('a scenario needs no note, shape or witnesses, and its failure can be replayed', () => {
  editFile(course, SCENARIO, /note:[^]*witnesses: \{\},/, '');
  expect(gradeEdited(course, ...FORGETS)).toMatchObject({ code: 1, score: '0' });
  const replayed = type(course, 'replay', '.grades/failures/8a-restart.json');
  expect(replayed).toEqual({ code: 1, out: expect.stringContaining('same-outcome') });
});

test("a program that throws fails, although the lab doesn't declare no-throw", () => {
  const graded = gradeEdited(course, 'let outcome', "throw new Error('oops'); $&");
  expect(graded).toEqual({ code: 1, score: '0', out: expect.stringContaining('oops') });
});

test('a report with an unknown ID withholds the grade, and names the file', () => {
  editFile(course, `${TESTS}/story/index.ts`, "report('same-outcome'", "report('same-outcom'");
  const { code, out } = gradeEdited(course, ...FORGETS);
  expect(code).toBe(2);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    `${TESTS}/story/index.ts calls report('same-outcom'`,
  );
});
