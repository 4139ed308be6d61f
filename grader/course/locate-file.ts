/** Chooses between a workspace's copy of a page or an attachment and the installed course's. */
import fs from 'node:fs';
import path from 'node:path';
import { decodeSource } from '../util/plain-file.ts';
import { ROOT, WORKSPACE } from './paths.ts';
import { HANDOUT } from './install/handout.ts';
import { RECORD_FILE } from './install/places.mjs';

/** A workspace's own README. Plain `README.md` always means the course's. */
export const WORKSPACE_README = './README.md';

export const isCode = (file: string): boolean => /\.[cm]?[jt]s$/i.test(file);

/** A workspace has different files with these names, or must not replace them. */
const ALWAYS_INSTALLED = /^(README\.md$|package\.json$|(labs\/)?tsconfig\.json$|grader\/)/;

const isInWorkspace = (file: string): boolean => fs.existsSync(path.join(WORKSPACE, file));

/** Returns the folder that a course path, such as `notes/glossary.md`, is relative to. */
export function findHome(file: string): string {
  if (!isInWorkspace(RECORD_FILE) || ALWAYS_INSTALLED.test(file)) return ROOT;
  if (file.startsWith('solutions/') && HANDOUT?.hasSolutions === false) return ROOT;
  // The code in a workspace's labs is the student's.
  const isLabCode = file.startsWith('labs/') && isCode(file);
  if (isLabCode && fs.existsSync(path.join(ROOT, file))) return ROOT;
  // If the workspace has the folder's README, then a missing file was deleted on purpose.
  const [folder] = /^(notes|labs\/[^/]+)\//.exec(file) ?? [];
  return isInWorkspace(file) || (folder && isInWorkspace(`${folder}README.md`)) ? WORKSPACE : ROOT;
}

export const locateFile = (file: string): string => path.join(findHome(file), file);

export const hasSource = (file: string): boolean => fs.existsSync(locateFile(file));

/** Decodes a page, in any of the Unicode encodings that editors save. */
export const decodePage = (bytes: Buffer): string => decodeSource(bytes).replace(/^\uFEFF/, '');

/** Reads a course file, with any edits that were made to it in the workspace. */
export const readSource = (file: string): string => decodePage(fs.readFileSync(locateFile(file)));
