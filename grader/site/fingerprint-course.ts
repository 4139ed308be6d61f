import fs from 'node:fs';
import path from 'node:path';
import { listWrittenNames } from '../util/list-folder.mjs';
import { WORKSPACE } from '../course/paths.ts';
import { LABS } from '../labs/index.ts';

/** The folders to check for changes. Subfolders aren't checked. */
const FOLDERS = [
  '.',
  '.grades',
  'notes',
  'notes/figures',
  'docs',
  'docs/instructors',
  'grader/site/page',
  ...LABS.flatMap(({ folder }) => [
    `labs/${folder}`,
    `labs/${folder}/plays`,
    `solutions/${folder}`,
    `solutions/${folder}/steps`,
  ]),
];

function describeFolder(folder: string): string {
  const place = path.join(WORKSPACE, folder);
  const names = fs.existsSync(place) ? listWrittenNames(place) : [];
  const files = names.filter((name) => /\.(md|ts|css|svg|json|txt|reset)$/.test(name));
  return files
    .map((name) => fs.statSync(path.join(place, name), { throwIfNoEntry: false })?.mtimeMs)
    .join(' ');
}

/** Returns a fingerprint of file modification times, for detecting when to rebuild the site. */
export const fingerprintCourse = (): string => FOLDERS.map(describeFolder).join('\n');

/** Like `fingerprintCourse`, for the other files that the site shows. */
export const fingerprintFiles = (files: readonly string[]): string =>
  files
    .map((file) => fs.statSync(path.join(WORKSPACE, file), { throwIfNoEntry: false })?.mtimeMs)
    .join('\n');
