import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unpackTar } from 'modern-tar';
import { expect, test } from 'vitest';
import { writeArchive } from '../../../cli/workspace/pack-course.ts';
import {
  findPackageProblem,
  hashArchive,
  INSTALLED_LIST,
} from '../../../course/install/find-package-problem.mjs';
import { linkFolder } from '../../support/link-folder.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const OUTDATED = 'The installed packages are out of date.';

/** Writes a workspace's packed course and lock file, as `init` or `update` does. */
async function writeCourse(top: string, version: string, code: string): Promise<object> {
  const files = { 'package.json': JSON.stringify({ name: 'course', version }), 'grade.js': code };
  const archive = await writeArchive(
    new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])),
  );
  const locked = { version, resolved: 'file:course.tgz', integrity: hashArchive(archive) };
  const lock = { packages: { 'node_modules/course': locked } };
  writeFiles(top, {
    'course.tgz': archive,
    'package.json': JSON.stringify({ dependencies: { course: 'file:course.tgz' } }),
    'package-lock.json': JSON.stringify(lock),
  });
  return lock;
}

async function unpackCourse(top: string, folder: string): Promise<string> {
  const entries = await unpackTar(gunzipSync(fs.readFileSync(path.join(top, 'course.tgz'))));
  const files = entries.map(({ header, data }) => [path.basename(header.name), data]);
  return writeFiles(path.join(top, folder), Object.fromEntries(files));
}

test.for(['1.0.0', '1.0.1'])(
  'a linked course is outdated after an update to %s',
  async (to, { skip }) => {
    const top = createTestFolder('linked-');
    await writeCourse(top, '1.0.0', 'old');
    const stored = await unpackCourse(top, 'node_modules/.pnpm/course');
    linkFolder(stored, path.join(top, 'node_modules/course'), skip);
    expect(findPackageProblem(top)).toBeUndefined();
    await writeCourse(top, to, 'new');
    expect(findPackageProblem(top)).toBe(OUTDATED);
  },
);

test("an old course is outdated even if npm's list names the new one", async () => {
  const top = createTestFolder('replaced-');
  await writeCourse(top, '1.0.0', 'old');
  await unpackCourse(top, 'node_modules/course');
  writeFiles(top, { [INSTALLED_LIST]: JSON.stringify(await writeCourse(top, '1.0.0', 'new')) });
  expect(findPackageProblem(top)).toBe(OUTDATED);
  await unpackCourse(top, 'node_modules/course');
  expect(findPackageProblem(top)).toBeUndefined();
});

test("a clone's linked dependency is outdated if the lock file has another version", ({ skip }) => {
  const top = createTestFolder('clone-');
  const lockVersion = (version: string) =>
    writeFiles(top, {
      'package-lock.json': JSON.stringify({ packages: { 'node_modules/lib': { version } } }),
    });
  writeFiles(top, {
    'package.json': '{ "dependencies": { "lib": "*" } }',
    'node_modules/.pnpm/lib/package.json': '{ "version": "1.0.0" }',
  });
  const link = path.join(top, 'node_modules/lib');
  linkFolder(path.join(top, 'node_modules/.pnpm/lib'), link, skip);
  expect(findPackageProblem(lockVersion('1.0.0'))).toBeUndefined();
  expect(findPackageProblem(lockVersion('1.0.1'))).toBe(OUTDATED);
});
