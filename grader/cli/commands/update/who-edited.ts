/**
 * Tells the instructor's edits apart from the student's, for `npm run update`. `init` creates the
 * handout (the folder that students get) and lists its file hashes in `RECORD_FILE`. The instructor
 * may edit files after that, so a different hash doesn't prove that the student changed the file.
 */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { listWrittenNames } from '../../../util/list-folder.mjs';
import type { Files } from '../../workspace/course-files.ts';
import { formatJson } from '../../workspace/workspace-settings.ts';
import {
  AGENTS_FILE,
  hashFile,
  RECORD_FILE,
  type WorkspaceRecord,
} from '../../workspace/record.ts';
import { COPIES_FOLDER, readIfThere, type CourseChange } from './course-update.ts';
import { Repository } from './repository.ts';

/** Written by `update`: lists the files that the instructor edited in the last handout. */
export const EDITS_FILE = '.course/handed-out.json';

/** The hash of each file that the instructor has added or edited; null if they have removed it. */
const Edits = z.record(z.string(), z.string().nullable());
export type Edits = ReadonlyMap<string, string | null>;

export function listEdits(record: WorkspaceRecord, files: Files): Edits {
  const names = new Set([...Object.keys(record.files), ...files.keys()]);
  names.delete(RECORD_FILE);
  const actualHashes = [...names].toSorted().map((file) => {
    const content = files.get(file);
    return [file, content ? hashFile(content) : null] as const;
  });
  return new Map(actualHashes.filter(([file, hash]) => hash !== record.files[file]?.sha256));
}

/** Returns the change that saves the instructor's edits to `EDITS_FILE`. */
export function toChange(root: string, edits: Edits): CourseChange {
  const before = readIfThere(path.join(root, EDITS_FILE));
  const after = Buffer.from(formatJson(Object.fromEntries(edits)));
  const unmodifiedHashes = before ? [hashFile(before)] : [];
  return { file: EDITS_FILE, kind: 'course', unmodifiedHashes, before, after };
}

export function readEdits(root: string): Edits | undefined {
  try {
    const hashes = Edits.parse(JSON.parse(String(readIfThere(path.join(root, EDITS_FILE)))));
    return new Map(Object.entries(hashes));
  } catch {
    return undefined;
  }
}

/** Files that are unpacked, copied or updated together get timestamps at most this far apart. */
const SAME_BATCH_MS = 3000;

const readChangeTime = (file: string): number => fs.statSync(file).ctimeMs;

/** The times at which course files were written to this workspace, including by updates. */
function listInstallTimes(
  root: string,
  record: WorkspaceRecord,
  pastUpdates: readonly string[],
): number[] {
  const unmodified = Object.entries(record.files).flatMap(([file, { sha256 }]) => {
    const content = readIfThere(path.join(root, file));
    return content && hashFile(content) === sha256 ? [file] : [];
  });
  const folders = pastUpdates.map((name) => `${COPIES_FOLDER}/${name}`);
  const written = [RECORD_FILE, ...unmodified, ...folders];
  return written.map((file) => readChangeTime(path.join(root, file)));
}

/**
 * Whether the file's latest change in git was made by hand. An update always modifies `RECORD_FILE`
 * too, so a change that doesn't touch `RECORD_FILE` can't be from an update.
 */
function isEditedOutsideUpdate(repository: Repository | undefined, file: string): boolean {
  const listPaths = (...args: string[]): string[] =>
    repository?.tryRun(['--literal-pathspecs', ...args])?.split('\0') ?? [];
  const uncommitted = [
    ...listPaths('diff', '--name-only', '-z', 'HEAD', '--', file, RECORD_FILE),
    ...listPaths('ls-files', '--others', '-z', '--', file, RECORD_FILE),
  ];
  const lastCommit = ['log', '-1', '--format=', '--name-only', '--full-diff', '-z', '--', file];
  const changedTogether = uncommitted.includes(file) ? uncommitted : listPaths(...lastCommit);
  return changedTogether.includes(file) && !changedTogether.includes(RECORD_FILE);
}

/**
 * Returns a function that guesses whether the student edited a file, for workspaces that have no
 * `EDITS_FILE`. A file counts as edited if git shows a manual change, or if the file's timestamp
 * doesn't match the time of any install or update.
 */
export function createEditDetector(root: string, record: WorkspaceRecord) {
  const copies = path.join(root, COPIES_FOLDER);
  const pastUpdates = fs.existsSync(copies) ? listWrittenNames(copies) : [];
  const installTimes = listInstallTimes(root, record, pastUpdates);
  const repository = Repository.find(root);
  return (file: string): boolean => {
    if (isEditedOutsideUpdate(repository, file)) return true;
    // The first update restores missing files. After that, a missing file must have been deleted by
    // the student. Students are invited to delete `AGENTS_FILE`, so it's never restored.
    if (!fs.existsSync(path.join(root, file)))
      return pastUpdates.length > 0 || file === AGENTS_FILE;
    const changedAt = readChangeTime(path.join(root, file));
    return installTimes.every((time) => Math.abs(changedAt - time) > SAME_BATCH_MS);
  };
}
