import { expect, test } from 'vitest';
import { toArchivePath, toOriginalPath } from '../../../../course/skeletons.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { Folder } from '../../cli/update/folders.ts';
import { copyCourse, type } from '../../cli/update/real-course.ts';

test('only `check originals --fix FILE` turns an edited file into the skeleton', () => {
  const course = copyCourse(Folder.create());
  linkPackages(course.top);
  const file = 'labs/lab1-rpc/client.ts';
  const readOriginal = () => course.read(toOriginalPath(file, 'skeletons'));
  const skeleton = readOriginal();
  const begun = `${skeleton}export const begun = true;\n`;
  course.write({ [file]: begun });
  expect(type(course, 'test', '--update')).toEqual({
    code: 1,
    out: expect.stringContaining(`${file} differs`),
  });
  expect(readOriginal()).toBe(skeleton);

  const fix = (...named: string[]) => type(course, 'check', 'originals', '--fix', ...named);
  expect(fix()).toEqual({ code: 1, out: expect.stringContaining(`--fix ${file}`) });
  expect(fix('labs/lab1-rpc').code).toBe(2);
  expect(readOriginal()).toBe(skeleton);

  // Lab 2's skeletons have no `todo`, so nothing shows that this is a student's work.
  const work = 'labs/lab2-mapreduce/worker.ts';
  const worker = course.read(work);
  course.write({ [work]: `${worker}export const solved = true;\n` });
  expect(fix(file)).toEqual({
    code: 1,
    out: expect.stringMatching(/^Wrote these files[^]*skeletons\/client.ts.txt\n/),
  });
  expect(course.read(toOriginalPath(work, 'skeletons'))).toBe(worker);
  course.write({ [work]: worker });
  expect(fix().out).toContain('already up to date');
  expect(readOriginal()).toBe(begun);

  course.write({ [file]: 'export const solved = true;\n' });
  expect(fix(file).code).toBe(1);
  expect(readOriginal()).toBe(begun);

  course.write({ [file]: `${begun}// Reworded.\n` });
  expect(fix(file).code).toBe(0);
  const lines = course.read(toArchivePath(file)).trim().split('\n');
  const archived = lines.map((line) => JSON.parse(line)[1]);
  expect(archived.filter((text) => [skeleton, begun].includes(text))).toEqual([skeleton, begun]);
});
