/** A class is regraded when its course's hash changes, so the hash must cover all scoring code. */
import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { affectsScores, listCourseFiles } from '../../../class/grading/course-version.ts';
import { ROOT } from '../../../course/paths.ts';

/** Whether each folder in `grader/` decides scores. Of `class/`, only `job/` does. */
const IS_SCORING = {
  class: false,
  cli: false,
  cluster: false,
  course: true,
  engine: true,
  formats: false,
  kit: true,
  labs: true,
  'like-node': true,
  practice: false,
  programs: true,
  publish: false,
  site: false,
  suites: true,
  tests: false,
  tools: false,
  uploads: false,
  util: true,
  viewer: false,
};

const hashed = listCourseFiles();

test('it has been decided for every folder whether it can change a score', () => {
  const folders = fs
    .readdirSync(path.join(ROOT, 'grader'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => [name, affectsScores(`grader/${name}/added.ts`)]);
  expect(Object.fromEntries(folders)).toEqual(IS_SCORING);
});

test.each(['grader/class/job/grade-job.ts', 'grader/engine/host/main.ts'])(
  'the hash covers everything that %s loads',
  async (entry) => {
    const { metafile } = await build({
      absWorkingDir: ROOT,
      entryPoints: [entry],
      bundle: true,
      packages: 'external',
      platform: 'node',
      format: 'esm',
      metafile: true,
      write: false,
      logLevel: 'silent',
    });
    const loaded = Object.keys(metafile.inputs);
    expect(loaded).toContain('grader/engine/run/run.ts');
    expect(loaded.filter((file) => !hashed.includes(file))).toEqual([]);
  },
);
