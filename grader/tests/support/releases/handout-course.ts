/**
 * A release's handout contains almost the same packed course as its workspace, and the same Lab 1.
 * The handout's recording stores only the files that differ.
 */
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unpackTar } from 'modern-tar';
import { writeFiles } from '../../../cli/commands/update/unpack.ts';
import type { Files } from '../../../cli/workspace/course-files.ts';
import { writeArchive } from '../../../cli/workspace/pack-course.ts';
import { COURSE_ARCHIVE } from '../../../cli/workspace/record.ts';
import { isSince, readArchive, unpackRelease } from './recording.ts';

const readLab1 = (archive: string): [string, Buffer][] =>
  Object.entries(readArchive(archive))
    .filter(([file]) => file.startsWith('labs/lab1-rpc/'))
    .map(([file, bytes]) => [file, Buffer.from(bytes)]);

/** Unpacks a workspace's course, along with the packages that it bundles. */
export async function unpackCourse(archive: Uint8Array): Promise<Files> {
  const entries = await unpackTar(gunzipSync(archive));
  return new Map(
    entries.map(({ header, data }) => [
      path.posix.relative('package', header.name),
      Buffer.from(data ?? []),
    ]),
  );
}

const readCourse = (archive: string): Promise<Files> =>
  unpackCourse(readArchive(archive)[COURSE_ARCHIVE]);

/** Returns the files of a newly recorded handout, without what its workspace has too. */
export async function omitSharedFiles(release: string): Promise<Record<string, Uint8Array>> {
  const shared = await readCourse(`${release}.workspace`);
  const course = await readCourse(`${release}.handout`);
  const missing = [...shared.keys()].filter((file) => !course.has(file));
  if (missing.length > 0) throw new Error(`Only the workspace has ${missing.join(', ')}.`);
  const own = [...course].filter(([file, bytes]) => !shared.get(file)?.equals(bytes));
  const lab1 = new Map(readLab1(`${release}.workspace`));
  const files = Object.entries(readArchive(`${release}.handout`)).filter(
    ([file, bytes]) => !lab1.get(file)?.equals(bytes),
  );
  return { ...Object.fromEntries(files), [COURSE_ARCHIVE]: await writeArchive(new Map(own)) };
}

/** Unpacks a release's handout with its whole course. */
export async function unpackHandout(release: string, folder: string): Promise<void> {
  if (isSince(release, '1.11.0')) writeFiles(folder, new Map(readLab1(`${release}.workspace`)));
  unpackRelease(`${release}.handout`, folder);
  const shared = await readCourse(`${release}.workspace`);
  const course = new Map([...shared, ...(await readCourse(`${release}.handout`))]);
  fs.writeFileSync(path.join(folder, COURSE_ARCHIVE), await writeArchive(course));
}
