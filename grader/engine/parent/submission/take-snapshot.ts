import path from 'node:path';
import { labFolder, studentEntry } from '../../../course/paths.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { Snapshot } from '../../../util/snapshot.ts';
import { isCourseFile } from '../bundle/program-folder.ts';
import type { DependencySource } from './base-names.ts';
import { chooseDependencyPrograms, findSiblingEntry } from './dependency-labs.ts';

/** Reads a program's folder, and those of the student's earlier labs that it might run on. */
export function takeSnapshot(
  lab: Lab,
  entry = studentEntry(lab),
  base?: DependencySource,
): Snapshot {
  const entries = [
    entry,
    ...lab.lower.map((dep) => findSiblingEntry(dep, entry)),
    ...Object.values(chooseDependencyPrograms(lab, entry, base)).map((dep) => dep.entry),
  ].map((file) => path.resolve(file));
  const folders = entries.filter((file) => !isCourseFile(file)).map(path.dirname);
  // `--entry` may name any folder. The student's labs are hashed and saved, so they're read whole.
  const ownFolders = [lab, ...lab.lower].map(labFolder);
  return new Snapshot(folders, (folder) => !ownFolders.includes(folder));
}
