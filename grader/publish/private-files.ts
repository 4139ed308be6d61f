/** Decides which files a link must never bring into a handout or a site. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { toPosixPath } from '../util/to-posix-path.ts';
import { HANDOUT } from '../course/install/handout.ts';
import { isCode } from '../course/locate-file.ts';
import { RECORD_FILE, SOURCES_FILE } from '../course/install/places.mjs';
import { ROOT } from '../course/paths.ts';
import { LABS } from '../labs/index.ts';
import { listPublishableCode } from './lab-code.ts';
import { isNamedFile } from './own-files.ts';

/** Why a linked file is left out, as a phrase to follow "which". */
export const REASONS = {
  missing: "doesn't exist",
  outside: 'is outside the course',
  hidden: 'is hidden or generated',
  ignored: 'is ignored by git. To publish it, move it to notes/',
  symlink: "is a symbolic link to a file that can't be copied",
  suite: 'is part of a suite',
  work: "may be a student's work. If it isn't, move it to notes/",
  solution: "is part of a solution that isn't included",
  name: 'has a colon or a backslash in its name, so it would stop every update. Rename it',
  folder: 'is a folder. Link to each of its files instead',
} as const;
export type Reason = keyof typeof REASONS;

export const describeLeftOut = (
  page: string,
  file: string,
  reason: Reason,
  verb = 'links to',
): string => `Left out: ${page} ${verb} ${file}, which ${REASONS[reason]}.`;

/** Whether a page is for a class, unlike the manual, which links to omitted files as a rule. */
export const isClassPage = (page: string): boolean =>
  !/^($|docs\/|grader\/|solutions\/|(README|CHANGELOG|CONTRIBUTING|SECURITY)\.md$)/.test(page);

export const COURSE_FOLDER = /^(grader|labs|solutions|notes|docs)(?=\/|$)/;
const HIDDEN = /(^|\/)(\.(?!(ci|github|vscode)\/)[^/]|node_modules(\/|$))|^site\//;
/** The places where the manual puts submissions, and where `class` writes by default. */
const CLASS_DATA = /(^|\/)submissions\/|^(submissions|grades)(\/|$|\.(?!md$))/i;

/** Lists a path and each folder above it, from the top down. */
export const listFolders = (file: string): string[] =>
  file.split('/').map((_, index, names) => names.slice(0, index + 1).join('/'));

function isSuite(home: string, folder: string): boolean {
  const manifest = path.join(home, folder, 'lab.ts');
  const isBuiltIn = /^grader\/(tests\/|labs\/lab\d[^/]*($|\/exercise\/))/.test(folder);
  if (isBuiltIn || !fs.existsSync(manifest)) return false;
  const hasScenarios = fs.existsSync(path.join(home, folder, 'scenarios'));
  return hasScenarios || fs.readFileSync(manifest, 'utf8').includes('defineSuite');
}

const isWorkspace = (home: string, folder: string): boolean =>
  folder !== '.' && fs.existsSync(path.join(home, folder, RECORD_FILE));

function isAddedLabCode(home: string, file: string): boolean {
  const lab = LABS.find(({ folder }) => file.startsWith(`labs/${folder}/`));
  // An editor's backup, such as `client.ts~` or `client.ts.orig`, is code too.
  if (!lab || !(isCode(file) || /\.[cm]?[jt]s[.~][^/]*$/.test(file))) return false;
  if (home !== ROOT) return true;
  return !HANDOUT && !isNamedFile(file) && !listPublishableCode(lab).includes(file);
}

const isIgnored = (home: string, file: string): boolean =>
  fs.existsSync(path.join(home, '.git')) &&
  spawnSync('git', ['check-ignore', '--quiet', '--', file], { cwd: home }).status === 0;

/** Resolves symbolic links and letter case. The course's top folders may be links themselves. */
function findRealPath(home: string, file: string): string {
  const real = fs.realpathSync.native(path.join(home, file));
  const [top = ''] = COURSE_FOLDER.exec(file) ?? [];
  const below = path.relative(fs.realpathSync.native(path.join(home, top)), real);
  return path.isAbsolute(below) ? '..' : path.posix.join(top, toPosixPath(below));
}

/** Returns why nothing at a path may be published, whatever it contains. */
export function findPrivatePlace(home: string, linked: string): Reason | undefined {
  const file = path.posix.join(linked, '.');
  if (/^\.\.(\/|$)/.test(file)) return 'outside';
  if (!fs.existsSync(path.join(home, linked))) return 'missing';
  if (HIDDEN.test(file) || file === SOURCES_FILE) return 'hidden';
  const real = findRealPath(home, file);
  if (real.normalize() !== file.normalize()) {
    // What may be published from these folders depends on the options, so allow no second name.
    const isRestricted = /^(\.$|(grader|solutions|docs\/instructors)(\/|$))/.test(real);
    const isLabCode = real.startsWith('labs/') && isCode(real);
    if (isRestricted || isLabCode || findPrivateReason(home, real)) return 'symlink';
  }
  const folders = listFolders(file);
  if (folders.some((folder) => isSuite(home, folder))) return 'suite';
  if (CLASS_DATA.test(file) || folders.some((folder) => isWorkspace(home, folder))) return 'work';
  return !COURSE_FOLDER.test(file) && isIgnored(home, file) ? 'ignored' : undefined;
}

/** Returns why a linked file in the course or workspace `home` can't be published, if it can't. */
export const findPrivateReason = (home: string, file: string): Reason | undefined =>
  findPrivatePlace(home, file) ?? (isAddedLabCode(home, file) ? 'work' : undefined);
