/** Reads and hashes the files that make up a student's program. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { labFolder } from '../../course/paths.ts';
import { toStableText } from '../../course/skeletons.ts';
import type { Lab } from '../../kit/manifest.ts';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { Snapshot, SOURCE_FILE } from '../../util/snapshot.ts';
import { DISK } from '../../util/source-files.ts';
import { isTestFile } from '../../util/test-file.ts';
import { toPosixPath } from '../../util/to-posix-path.ts';

/** Tests, plays (demos) and tool files don't affect grading, so they aren't hashed. */
const NON_PROGRAM_FILES = /^(\..*|node_modules|plays|play\.ts|worked-example\.ts)$/;

export const listProgramFiles = (folder: string, files = new Snapshot([folder])): string[] =>
  files.listTree(folder).filter((file) => {
    const names = path.relative(folder, file).split(path.sep);
    const isLeftOut = names.some((name) => NON_PROGRAM_FILES.test(name) || isTestFile(name));
    return !isLeftOut && SOURCE_FILE.test(file);
  });

export function readProgramText(file: string, files = DISK): string {
  try {
    return normalizeLineEnds(files.read(file).text ?? '');
  } catch {
    // Grading will report the error.
    return '';
  }
}

const listFolders = (lab: Lab): string[] => [lab, ...lab.lower].map(labFolder);

/** Hashes the student's code for a lab and the labs that it depends on. */
export function hashLabCode(lab: Lab, files = new Snapshot(listFolders(lab))): string {
  const hash = createHash('sha256');
  for (const folder of listFolders(lab))
    for (const file of listProgramFiles(folder, files).toSorted()) {
      const name = toPosixPath(path.relative(folder, file));
      const text = readProgramText(file, files);
      hash.update(`${name}\0${toStableText(`labs/${path.basename(folder)}/${name}`, text)}\0`);
    }
  return hash.digest('hex').slice(0, 16);
}
