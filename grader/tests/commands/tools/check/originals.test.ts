import { expect, test } from 'vitest';
import { toArchivePath, toOriginalPath } from '../../../../course/skeletons.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { Folder } from '../../cli/update/folders.ts';
import { copyCourse, type } from '../../cli/update/real-course.ts';

test('only `check originals --fix` turns an edited file into the skeleton', () => {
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

  expect(type(course, 'check', 'originals', '--fix')).toEqual({
    code: 0,
    out: expect.stringMatching(/^Wrote these files[^]*skeletons\/client.ts.txt\n/),
  });
  expect(type(course, 'check', 'originals', '--fix').out).toContain('already up to date');
  expect(readOriginal()).toBe(begun);

  course.write({ [file]: 'export const solved = true;\n' });
  expect(type(course, 'check', 'originals', '--fix').code).toBe(1);
  expect(readOriginal()).toBe(begun);

  course.write({ [file]: `${begun}// Reworded.\n` });
  expect(type(course, 'check', 'originals', '--fix').code).toBe(0);
  const lines = course.read(toArchivePath(file)).trim().split('\n');
  const archived = lines.map((line) => JSON.parse(line)[1]);
  expect(archived.filter((text) => [skeleton, begun].includes(text))).toEqual([skeleton, begun]);
});
