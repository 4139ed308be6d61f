/** Reads solutions and mutants (buggy solutions). The student handout packs them in a gzip file. */
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Lab } from '../kit/manifest.ts';
import { ROOT, solutionEntry } from './paths.ts';
import { HANDOUT } from './install/handout.ts';
import { SOURCES_FILE } from './install/places.mjs';
import { listFolder } from '../util/list-folder.mjs';

/** File contents, keyed by path. */
type Sources = ReadonlyMap<string, string>;

export const compressSources = (sources: Sources): Buffer => gzipSync(JSON.stringify([...sources]));

/**
 * Whether students may read a lab's solution. If an instructor has deleted it from a clone, an
 * update can bring back the folder with a few new files, so this looks for the entry file.
 */
export const hasSolution = (lab: Lab): boolean =>
  HANDOUT?.hasSolutions !== false &&
  !HANDOUT?.secretLabs.includes(lab.id) &&
  fs.existsSync(solutionEntry(lab));

let unpacked: Sources | undefined;

const readCompressed = (): Sources =>
  (unpacked ??= new Map(
    JSON.parse(gunzipSync(fs.readFileSync(path.join(ROOT, SOURCES_FILE))).toString()),
  ));

/** Returns the original source of each file in a course folder, keyed by file name. */
export function readCourseSources(folder: string): Sources {
  if (HANDOUT) {
    const files = [...readCompressed()].filter(([file]) => path.join(ROOT, file, '..') === folder);
    return new Map(files.map(([file, text]) => [path.basename(file), text]));
  }
  const entries = fs.existsSync(folder) ? listFolder(folder) : [];
  const names = entries.filter((entry) => entry.stats.isFile()).map(({ name }) => name);
  return new Map(names.map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]));
}

export function readCourseSource(file: string): string {
  const text = HANDOUT && readCourseSources(path.dirname(file)).get(path.basename(file));
  return text ?? fs.readFileSync(file, 'utf8');
}
