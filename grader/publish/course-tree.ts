/** Lists the files in a course or a workspace, apart from those in private places. */
import fs from 'node:fs';
import path from 'node:path';
import { listWrittenNames } from '../util/list-folder.mjs';
import { findHome } from '../course/locate-file.ts';
import { createOwnFileTest } from './own-files.ts';
import { COURSE_FOLDER, findPrivatePlace } from './private-files.ts';

/** Matches what tools and editors leave behind, and the course's own tests. */
const SKIPPED = /(^|\/)(node_modules|\.[^/]*|[^/]*~)$|^grader\/tests$/;

/** Whether a folder holds a build of the site. */
export const isSiteFolder = (folder: string): boolean =>
  fs.existsSync(path.join(folder, 'assets/site.css'));

/** @param above the real paths of the enclosing folders, to which a symbolic link may lead back */
function* walk(home: string, name: string, above: readonly string[] = []): Generator<string> {
  const place = path.join(home, name);
  if (SKIPPED.test(name) || !fs.existsSync(place)) return;
  const stats = fs.statSync(place);
  const canBePrivate = stats.isDirectory() || /^(notes|labs|docs)\//.test(name);
  if (canBePrivate && findPrivatePlace(home, name)) return;
  if (stats.isFile()) yield name;
  if (!stats.isDirectory() || isSiteFolder(place)) return;
  const real = fs.realpathSync(place);
  if (above.includes(real)) return;
  for (const one of listWrittenNames(place)) yield* walk(home, `${name}/${one}`, [...above, real]);
}

/** An unreadable folder next to the course's own is no reason to fail. */
function listTopEntry(home: string, name: string): string[] {
  try {
    return [...walk(home, name)];
  } catch (error) {
    if (COURSE_FOLDER.test(name)) throw error;
    return [];
  }
}

/** @param tops the names at the top of `home` to list, if not all */
export function listCourseTree(
  home: string,
  tops: readonly string[] = listWrittenNames(home),
): { own: string[]; added: string[] } {
  const isOwn = createOwnFileTest();
  const files = tops.flatMap((name) => listTopEntry(home, name));
  return { own: files.filter(isOwn), added: files.filter((file) => !isOwn(file)) };
}

/** Lists what the course itself has in a folder. Even the name of an added file can be private. */
export function listOwnNames(folder: string): string[] {
  const home = findHome(folder);
  const isOwn = createOwnFileTest();
  const hasOwnFile = (name: string): boolean => {
    for (const file of walk(home, path.posix.join(folder, name))) if (isOwn(file)) return true;
    return false;
  };
  return listWrittenNames(path.join(home, folder)).filter(hasOwnFile).toSorted();
}
