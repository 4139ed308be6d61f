import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readCourseVersion } from '../../../course/course-release.ts';
import { ROOT } from '../../../course/paths.ts';

test('the changelog starts with the current version and describes its effect on scores', () => {
  const text = fs.readFileSync(path.join(ROOT, 'CHANGELOG.md'), 'utf8');
  const [, newest = ''] = text.split(/^## /m);
  expect(newest.split('\n')[0]).toBe(readCourseVersion());
  expect(newest).toMatch(/^### Scores\n\n- \S/m);
});
