/** Reads a lab's files, in the workspace or in a backup, and says how to get own work back. */
import fs from 'node:fs';
import path from 'node:path';
import type { ProgramFiles } from '../../../programs/answers/answers.ts';
import { normalizeLineEnds } from '../../../util/normalize-line-ends.ts';
import { quoteForShell } from '../../../util/quote-for-shell.ts';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { readPlainFile } from '../../../util/plain-file.ts';
import { displayPath } from '../../../course/paths.ts';
import { listLabFiles } from '../../../engine/parent/submission/dependency-labs.ts';
import { listProgramFiles } from '../../../practice/saved/program-files.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { joinNames } from '../../../kit/values.ts';
import type { CourseTexts } from './course-texts.ts';
import { BACKUPS_FOLDER } from './replace-files.ts';

/** Stands for the contents of a folder, a symlink or an unreadable file. */
const UNREADABLE = '\0';

function readText(file: string): string {
  try {
    return normalizeLineEnds(readPlainFile(file).text ?? UNREADABLE);
  } catch {
    return UNREADABLE;
  }
}

/** Reads the lab's program, without its given files. `root` is the workspace or a backup. */
export function readLabFiles({ lab, programs }: CourseTexts, root: string): ProgramFiles {
  const folder = path.join(root, 'labs', lab.folder);
  const found = listProgramFiles(folder).map((file) => toPosixPath(path.relative(folder, file)));
  // Ask for our own names too: one may be a folder, or on some systems a file such as `Log.ts`.
  const ours = programs.flatMap((program) => [...program.keys()]);
  const taken = [...new Set(ours)].filter((file) => fs.existsSync(path.join(folder, file)));
  const names = [...taken, ...found].filter((file) => !lab.given.includes(file));
  return new Map(names.map((file) => [file, readText(path.join(folder, file))]));
}

export type Backup = { readonly folder: string; readonly files: ProgramFiles };

/** Reads those of the folders that have files of this lab. */
export const readBackups = (course: CourseTexts, folders: readonly string[]): Backup[] =>
  folders.flatMap((folder) => {
    const files = [...readLabFiles(course, folder)].filter(([, text]) => text !== UNREADABLE);
    return files.length > 0 ? { folder, files: new Map(files) } : [];
  });

/** Lists the backups that have files of this lab, newest first. */
export function listBackups(course: CourseTexts): Backup[] {
  const isFolder = fs.existsSync(BACKUPS_FOLDER) && fs.statSync(BACKUPS_FOLDER).isDirectory();
  const names = isFolder ? fs.readdirSync(BACKUPS_FOLDER).toSorted().toReversed() : [];
  const folders = names.map((name) => path.join(BACKUPS_FOLDER, name));
  return readBackups(course, folders);
}

export const formatRestoreArgs = (lab: Lab, { folder }: Pick<Backup, 'folder'>): string =>
  `${lab.id} -- --restore ${quoteForShell(path.basename(folder))}`;

/**
 * Says where the latest version of each of the student's files is, unless it's in the lab. A backup
 * gets a command only if restoring it would displace no newer work.
 * @param saved the backup that this command made, if any
 */
export function describeWayBack(
  course: CourseTexts,
  current: ProgramFiles,
  saved: string | undefined,
): string[] {
  const { lab } = course;
  const { written } = listLabFiles(lab);
  const lines = saved === undefined ? [] : [`Your previous files are in ${displayPath(saved)}.`];
  const located = new Set([...current.keys()].filter((file) => course.isOwn(current, file)));
  /** The version of each file that a command must leave in place. */
  const newer = new Map([...current].filter(([file]) => located.has(file)));
  const backups = listBackups(course).toSorted(
    (a, b) => Number(b.folder === saved) - Number(a.folder === saved),
  );
  let hasOthers = false;
  for (const backup of backups) {
    const { folder, files } = backup;
    const own = [...files.keys()].filter((file) => course.isOwn(files, file));
    const absent = own.filter((file) => !located.has(file) && course.hasName(file));
    if (folder !== saved && absent.length === 0) {
      hasOthers ||= own.some((file) => files.get(file) !== newer.get(file));
      continue;
    }
    const displaces = [...files].some(([file, text]) => (newer.get(file) ?? text) !== text);
    const which = displaces ? 'earlier' : 'latest';
    if (folder !== saved)
      lines.push(`Your ${which} work on ${joinNames(absent)} is in ${displayPath(folder)}.`);
    for (const file of absent) located.add(file);
    if (folder !== saved && displaces) continue;
    lines.push(
      'To get your work back, run:',
      `  npm run reset ${formatRestoreArgs(lab, backup)} --yes`,
    );
    for (const [file, text] of files)
      if (own.includes(file) || written.includes(file)) newer.set(file, text);
  }
  return hasOthers ? [...lines, `${displayPath(BACKUPS_FOLDER)} has other versions too.`] : lines;
}
