// Installs npm packages on demand. Plain JavaScript, because it runs before they're installed.
import fs from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  findArchive,
  findPackageProblem,
  hasAddedDevDependencies,
  hashArchive,
  INSTALLED_LIST,
  LOCK_COPY,
  readJson,
} from './find-package-problem.mjs';
import { canWriteInto, openUserCache } from './places.mjs';
import { runNpm } from './run-npm.mjs';
import { isFileBusy, renameWithRetry } from '../../util/rename-with-retry.mjs';

export class InstallError extends Error {
  name = 'InstallError';
}

/** npm failed, or installed something unusable. */
class NpmError extends Error {}

/**
 * Each command installs into its own `TIME-PID` subfolder of this folder, then renames the result
 * into place. A killed command therefore leaves no partial install, even if npm keeps running.
 */
const ATTEMPTS_FOLDER = '.installing';
/**
 * An install counts as dead if its folder hasn't been touched for this long. Running installs touch
 * theirs every second. Checking the PID isn't enough, because PIDs are reused.
 */
const HEARTBEAT_TIMEOUT_MS = 30_000;

function isAlive(attempt) {
  try {
    process.kill(Number(path.basename(attempt).split('-')[1]), 0);
    return Date.now() - fs.statSync(attempt).mtimeMs < HEARTBEAT_TIMEOUT_MS;
  } catch {
    return false;
  }
}

function ignoreErrors(work) {
  try {
    work();
  } catch {} // If a cleanup fails, the next install retries it.
}

const remove = (folder) => ignoreErrors(() => fs.rmSync(folder, { recursive: true, force: true }));

const touch = (folder) => ignoreErrors(() => fs.utimesSync(folder, new Date(), new Date()));

const listAttempts = (parent) => fs.readdirSync(parent).map((name) => path.join(parent, name));

/** Waits for all installs that started before this one to finish. */
async function waitForTurn(attempt) {
  const isEarlier = (other) => other < attempt && isAlive(other);
  // A workspace's launcher includes this file, and Node 12 has no `node:timers/promises`.
  while (listAttempts(path.dirname(attempt)).some(isEarlier))
    await new Promise((resolve) => setTimeout(resolve, 100));
}

/** Copies the files that npm needs. Writes are atomic, as other commands may be reading them. */
function copyProject(source, target) {
  const archives = Object.values(readJson(source, 'package-lock.json').packages).map(findArchive);
  for (const file of ['package.json', 'package-lock.json', '.npmrc', LOCK_COPY, ...archives]) {
    if (file === undefined || !fs.existsSync(path.join(source, file))) continue;
    const copy = path.join(target, file);
    fs.mkdirSync(path.dirname(copy), { recursive: true });
    // copyFile would preserve the permissions of a read-only file.
    fs.writeFileSync(`${copy}.${process.pid}`, fs.readFileSync(path.join(source, file)));
    renameWithRetry(`${copy}.${process.pid}`, copy);
  }
}

/** Updates the tarball checksums. With a stale one, npm would install the old cached tarball. */
function updateChecksums(attempt) {
  const lock = readJson(attempt, 'package-lock.json');
  for (const entry of Object.values(lock.packages)) {
    const archive = findArchive(entry);
    if (archive) entry.integrity = hashArchive(fs.readFileSync(path.join(attempt, archive)));
  }
  fs.writeFileSync(path.join(attempt, 'package-lock.json'), `${JSON.stringify(lock, null, 2)}\n`);
}

/** Whether the lock file matches package.json. Students may have added packages of their own. */
function isLockFileCurrent(folder) {
  const manifest = readJson(folder, 'package.json');
  const locked = readJson(folder, 'package-lock.json').packages[''];
  return ['dependencies', 'devDependencies'].every((kind) =>
    isDeepStrictEqual(manifest[kind] ?? {}, locked[kind] ?? {}),
  );
}

/** The size of each file that we installed. Hashing them all would slow down every command. */
const SIZES_FILE = 'node_modules/.sizes.json';

function recordSizes(folder) {
  const packages = path.join(folder, 'node_modules');
  const sizes = fs.readdirSync(packages, { recursive: true }).flatMap((file) => {
    const stats = fs.lstatSync(path.join(packages, file));
    // npm rewrites its own files, whose names start with a dot.
    return stats.isFile() && !file.startsWith('.') ? [[file, stats.size]] : [];
  });
  fs.writeFileSync(path.join(folder, SIZES_FILE), JSON.stringify(sizes));
}

function hasDamagedFiles(folder) {
  try {
    return readJson(folder, SIZES_FILE).some(
      ([file, size]) => fs.statSync(path.join(folder, 'node_modules', file)).size !== size,
    );
  } catch {
    return fs.existsSync(path.join(folder, SIZES_FILE));
  }
}

const isInstalled = (folder, needsTools) =>
  findPackageProblem(folder, needsTools) === undefined && !hasDamagedFiles(folder);

/**
 * Whether devDependencies are installed, as after a maintainer's `npm ci`. A reinstall must keep
 * them.
 */
function hasDevPackages(folder) {
  try {
    return Object.values(readJson(folder, INSTALLED_LIST).packages).some(({ dev }) => dev);
  } catch {
    return false;
  }
}

const MAX_NPM_LINES = 20;

/** How long to wait for a virus scanner to release thousands of newly installed files. */
const MAX_SCAN_MS = 20_000;

/**
 * Replaces the contents of a node_modules that is a mount point, and so can't be renamed.
 * `INSTALLED_LIST` is deleted first and copied last, because it marks a complete install.
 */
function replaceContents(packages, source) {
  const list = path.basename(INSTALLED_LIST);
  const empty = () => {
    for (const name of [list, ...fs.readdirSync(packages)])
      if (name !== 'lost+found')
        fs.rmSync(path.join(packages, name), { recursive: true, force: true });
  };
  empty();
  try {
    for (const name of [...fs.readdirSync(source).filter((file) => file !== list), list]) {
      touch(path.dirname(source));
      const options = { recursive: true, verbatimSymlinks: true };
      fs.cpSync(path.join(source, name), path.join(packages, name), options);
    }
  } catch (error) {
    ignoreErrors(empty);
    throw error;
  }
}

function replacePackages(attempt, folder) {
  const [source, packages] = [attempt, folder].map((dir) => path.join(dir, 'node_modules'));
  try {
    if (fs.lstatSync(packages, { throwIfNoEntry: false }))
      renameWithRetry(packages, path.join(attempt, 'replaced'));
  } catch (error) {
    if (isFileBusy(error) || !['EBUSY', 'EXDEV'].includes(error.code)) throw error;
    return replaceContents(packages, source);
  }
  renameWithRetry(source, packages, MAX_SCAN_MS);
}

async function installInTurn(attempt, folder, needsTools) {
  await waitForTurn(attempt);
  if (isInstalled(folder, needsTools)) return;
  copyProject(folder, attempt);
  updateChecksums(attempt);
  const isLocked = isLockFileCurrent(attempt);
  const includesDev = needsTools || hasAddedDevDependencies(folder) || hasDevPackages(folder);
  const output = await runNpm(isLocked ? 'ci' : 'install', attempt, includesDev);
  if (output !== undefined)
    throw new NpmError(output.split('\n').slice(0, MAX_NPM_LINES).join('\n'));
  if (isInstalled(folder, needsTools)) return;
  if (!isInstalled(attempt)) throw new NpmError(findPackageProblem(attempt));
  if (!isLocked)
    renameWithRetry(
      path.join(attempt, 'package-lock.json'),
      path.join(folder, 'package-lock.json'),
    );
  recordSizes(attempt);
  replacePackages(attempt, folder);
  if (!isInstalled(folder)) throw new Error(findPackageProblem(folder));
}

function suggestFix(error) {
  if (error instanceof NpmError) return ["To see npm's settings, run `npm config list`."];
  if (isFileBusy(error))
    return ['Another program, such as an editor or a virus scanner, may have these files open.'];
  if (['EACCES', 'EPERM', 'EROFS'].includes(error.code))
    return ['Check the permissions of the folder.'];
  return [];
}

async function install(folder, needsTools) {
  const parent = path.join(folder, ATTEMPTS_FOLDER);
  const attempt = path.join(parent, `${Date.now()}-${process.pid}`);
  fs.mkdirSync(attempt, { recursive: true });
  const timer = setInterval(touch, 1000, attempt);
  try {
    await installInTurn(attempt, folder, needsTools);
  } finally {
    clearInterval(timer);
    ignoreErrors(() => {
      for (const other of listAttempts(parent))
        if (other === attempt || !isAlive(other)) remove(other);
      fs.rmdirSync(parent);
    });
  }
}

/**
 * Installs a folder's packages from its lock file if necessary, with a notice on stderr. If the
 * folder isn't writable, installs them in the user's cache instead.
 * @param what describes the packages in messages, such as "the formatter"
 * @param needsTools also install the course's devDependencies
 * @returns the folder that contains the resulting `node_modules`
 * @throws InstallError
 */
export async function installPackages(folder, what, needsTools = false) {
  if (isInstalled(folder, needsTools)) return folder;
  try {
    const target = canWriteInto(folder) ? folder : openUserCache(folder);
    if (target !== folder) copyProject(folder, target);
    if (isInstalled(target, needsTools)) return target;
    console.error(`Installing ${what} from package-lock.json, which takes a moment.`);
    await install(target, needsTools);
    return target;
  } catch (error) {
    const advice = [...suggestFix(error), 'Fix the problem, then run the command again.'];
    throw new InstallError(`Could not install ${what}:\n${error.message}\n${advice.join(' ')}`);
  }
}

/** Like `installPackages`, but never in the user's cache, where imports wouldn't find them. */
export async function installOwnPackages(folder, needsTools = false) {
  const problem = findPackageProblem(folder, needsTools);
  if (problem === undefined) return;
  if (!fs.existsSync(path.join(folder, 'package-lock.json')))
    throw new InstallError(
      `${problem} There is no package-lock.json to install them from. Restore it, or run ` +
        `\`npm install\` in ${folder}.`,
    );
  if (!canWriteInto(folder))
    throw new InstallError(
      `${problem} They cannot be installed, because you don't have write access to ${folder}. ` +
        'Ask its owner to run `npm ci` there, or work in a copy.',
    );
  const what = needsTools ? 'the maintainer tools' : 'the course packages';
  await installPackages(folder, what, needsTools);
}
