import { strToU8, zipSync } from 'fflate';
import type { EditorLab } from '../editor-data.ts';
import { folderOf, type Work } from './work.ts';

/**
 * Zips the student's files for this lab and any other lab they have started, under their repository
 * paths. The provided files are left out, so that unzipping into a newer version of the course
 * doesn't overwrite them with old copies.
 */
export function writeZip(work: Work, labs: readonly EditorLab[], current: EditorLab): Uint8Array {
  const edited = work.listEdited();
  const begun = labs.filter(
    (lab) => lab === current || edited.some((path) => path.startsWith(folderOf(lab))),
  );
  const paths = [...begun.flatMap((lab) => Object.keys(lab.skeletons)), ...edited].toSorted();
  return zipSync(Object.fromEntries(paths.map((path) => [path, strToU8(work.read(path) ?? '')])));
}
