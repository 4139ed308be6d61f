import fs from 'node:fs';
import { expect, test } from 'vitest';
import { readWorkspaceRecord } from '../../../../cli/workspace/record.ts';
import { ROOT } from '../../../../course/paths.ts';
import { listStudentFiles } from '../../../../engine/parent/submission/provided-files.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { readSampleFile } from '../../../support/sample-program.ts';
import { CLIENT, Folder, TYPES, withSkeleton } from './folders.ts';
import { copyCourse, type } from './real-course.ts';

const UNTOUCHED = 'labs/lab1-rpc/sealed-net.ts';
const QUICK = ['--seeds', '1', '--jobs', '1'];

/** The next version, with extended skeletons, and without instructions for assistants. */
function releaseNext(): Folder {
  const course = copyCourse();
  linkPackages(course.top);
  const manifest = course.read('package.json')?.replace(/"version": ".*"/, '"version": "99.0.0"');
  for (const file of [CLIENT, UNTOUCHED])
    course.write(withSkeleton(file, `${course.read(file)}// Read the note first.\n`));
  return course.write({ 'package.json': manifest, 'labs/AGENTS.md': undefined });
}

test('end to end: a student edits, updates and zips a handout, and class grades it', () => {
  const [instructor, student, handIns] = [new Folder(ROOT), Folder.create(), Folder.create()];
  const suite = Folder.create().path('extra');
  expect(type(instructor, 'suite', 'new', 'lab1', suite).code).toBe(0);
  const choices = ['--labs', 'lab1', '--no-solutions', '--suites', suite];
  expect(type(instructor, 'init', student.top, ...choices).code).toBe(0);
  fs.rmSync(suite, { recursive: true });
  const chosen = readWorkspaceRecord(student.top)?.choices;

  const written = listStudentFiles([findLab('lab1')]).filter((file) => file !== UNTOUCHED);
  const work = Object.fromEntries(written.map((file) => [file, readSampleFile(file)]));
  const given = student.read(TYPES);
  student.commit({ ...work, [TYPES]: `${given}// Mine.\n` });

  const newer = releaseNext();
  const updated = type(student, 'update', newer.top);
  expect(updated).toEqual({ code: 0, out: expect.stringContaining('+// Read the note first.') });
  expect(updated.out).toContain('to 99.0.0');
  expect(updated.out).toContain('AGENTS.md was removed.');
  expect(student.readAll()).toMatchObject({ ...work, [UNTOUCHED]: newer.read(UNTOUCHED) });
  expect(readWorkspaceRecord(student.top)?.choices).toEqual(chosen);
  expect(fs.readdirSync(student.path('labs')).filter((one) => one.startsWith('lab'))).toHaveLength(
    1,
  );

  expect(type(student, 'solution', 'lab1a1').code).toBe(2);
  expect(type(student, 'reset', '--given').code).toBe(0);
  expect(student.read(TYPES)).toBe(given);
  const graded = type(student, 'grade', 'lab1a', '--json', ...QUICK);
  const { course, score, of } = JSON.parse(graded.out) as Record<string, unknown>;
  expect([graded.code, course, score]).toEqual([0, '99.0.0', of]);

  student.commit().git('archive', '--output', handIns.path('ada.zip'), 'HEAD', 'labs');
  const table = Folder.create();
  const out = ['--out', table.path('grades.csv')];
  expect(type(instructor, 'class', handIns.top, 'lab1a', ...out, ...QUICK).code).toBe(0);
  expect(table.read('grades.csv')).toContain(`ada,${String(score)},`);
});
