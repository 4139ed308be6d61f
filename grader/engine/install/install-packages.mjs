// Plain JavaScript: it runs before anything is installed.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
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
import { isHeldUp, renamePatiently } from './rename-patiently.mjs';

/** Packages could not be installed: why, and what to do. */
export class InstallError extends Error {
  name = 'InstallError';
}

/**
 * Each command installs into a folder of its own in here, named `TIME-PID`, and then renames the
 * result. So a command that is killed leaves no half of an install, even if its npm lives on.
 */
const ATTEMPTS = '.installing';
/** A command touches its folder every second. A process id alone can be another program's by now. */
const MAX_SILENCE_MS = 30_000;

function isAlive(attempt) {
  try {
    process.kill(Number(path.basename(attempt).split('-')[1]), 0);
    return Date.now() - fs.statSync(attempt).mtimeMs < MAX_SILENCE_MS;
  } catch {
    return false;
  }
}

/** Cleaning up may fail: the next install tries again. */
function tryTo(work) {
  try {
    work();
  } catch {}
}

const remove = (folder) => tryTo(() => fs.rmSync(folder, { recursive: true, force: true }));

const touch = (folder) => tryTo(() => fs.utimesSync(folder, new Date(), new Date()));

const listAttempts = (all) => fs.readdirSync(all).map((name) => path.join(all, name));

/** Waits for the commands that have begun to install before this one. */
async function waitForTurn(attempt) {
  const isEarlier = (other) => other < attempt && isAlive(other);
  while (listAttempts(path.dirname(attempt)).some(isEarlier)) await sleep(100);
}

/** Copies what an install reads. Another command may read the copy at this moment. */
function copyProject(source, target) {
  const archives = Object.values(readJson(source, 'package-lock.json').packages).map(findArchive);
  for (const file of ['package.json', 'package-lock.json', '.npmrc', LOCK_COPY, ...archives]) {
    if (file === undefined || !fs.existsSync(path.join(source, file))) continue;
    const copy = path.join(target, file);
    fs.mkdirSync(path.dirname(copy), { recursive: true });
    // Not copyFile: a copy of a read-only file would be read-only too.
    fs.writeFileSync(`${copy}.${process.pid}`, fs.readFileSync(path.join(source, file)));
    renamePatiently(`${copy}.${process.pid}`, copy);
  }
}

/** With the checksum of an earlier archive, npm would take that one from its cache. */
function renewChecksums(attempt) {
  const lock = readJson(attempt, 'package-lock.json');
  for (const entry of Object.values(lock.packages)) {
    const archive = findArchive(entry);
    if (archive) entry.integrity = hashArchive(fs.readFileSync(path.join(attempt, archive)));
  }
  fs.writeFileSync(path.join(attempt, 'package-lock.json'), `${JSON.stringify(lock, null, 2)}\n`);
}

/** Students may have added packages, which the lock file of a newer course lacks. */
function isAllLocked(folder) {
  const manifest = readJson(folder, 'package.json');
  const locked = readJson(folder, 'package-lock.json').packages[''];
  return ['dependencies', 'devDependencies'].every((kind) =>
    isDeepStrictEqual(manifest[kind] ?? {}, locked[kind] ?? {}),
  );
}

const isInstalled = (folder, needsTools) => findPackageProblem(folder, needsTools) === undefined;

/** A reinstall must not remove the tools that a maintainer installed with `npm ci`. */
function hasDevPackages(folder) {
  try {
    return Object.values(readJson(folder, INSTALLED_LIST).packages).some(({ dev }) => dev);
  } catch {
    return false;
  }
}

const MAX_NPM_LINES = 8;

/** A virus scanner has thousands of new files to read. */
const MAX_SCAN_MS = 20_000;

/** A folder that is a mount cannot be replaced. With npm's list, which comes last, it is whole. */
function refill(packages, fresh) {
  const list = path.basename(INSTALLED_LIST);
  const empty = () => {
    for (const name of [list, ...fs.readdirSync(packages)])
      if (name !== 'lost+found')
        fs.rmSync(path.join(packages, name), { recursive: true, force: true });
  };
  empty();
  try {
    for (const name of [...fs.readdirSync(fresh).filter((one) => one !== list), list]) {
      touch(path.dirname(fresh));
      const options = { recursive: true, verbatimSymlinks: true };
      fs.cpSync(path.join(fresh, name), path.join(packages, name), options);
    }
  } catch (error) {
    tryTo(empty);
    throw error;
  }
}

function replacePackages(attempt, folder) {
  const [fresh, packages] = [attempt, folder].map((one) => path.join(one, 'node_modules'));
  try {
    if (fs.lstatSync(packages, { throwIfNoEntry: false }))
      renamePatiently(packages, path.join(attempt, 'replaced'));
  } catch (error) {
    if (isHeldUp(error) || !['EBUSY', 'EXDEV'].includes(error.code)) throw error;
    return refill(packages, fresh);
  }
  renamePatiently(fresh, packages, MAX_SCAN_MS);
}

async function installInTurn(attempt, folder, needsTools) {
  await waitForTurn(attempt);
  if (isInstalled(folder, needsTools)) return;
  copyProject(folder, attempt);
  renewChecksums(attempt);
  const isLocked = isAllLocked(attempt);
  const includesDev = needsTools || hasAddedDevDependencies(folder) || hasDevPackages(folder);
  const said = await runNpm(isLocked ? 'ci' : 'install', attempt, includesDev);
  if (said !== undefined) throw new Error(said.split('\n').slice(0, MAX_NPM_LINES).join('\n'));
  if (isInstalled(folder, needsTools)) return;
  if (!isInstalled(attempt)) throw new Error(findPackageProblem(attempt));
  if (!isLocked)
    renamePatiently(
      path.join(attempt, 'package-lock.json'),
      path.join(folder, 'package-lock.json'),
    );
  replacePackages(attempt, folder);
  if (!isInstalled(folder)) throw new Error(findPackageProblem(folder));
}

function describeNeeds(error) {
  if (isHeldUp(error))
    return 'Another program, such as an editor or a virus scanner, may have these files open.';
  if (['EACCES', 'EPERM', 'EROFS'].includes(error.code)) return 'Check who may write there.';
  return 'Installing needs the network, and room on the disk.';
}

async function install(folder, needsTools) {
  const all = path.join(folder, ATTEMPTS);
  const attempt = path.join(all, `${Date.now()}-${process.pid}`);
  fs.mkdirSync(attempt, { recursive: true });
  const timer = setInterval(touch, 1000, attempt);
  try {
    await installInTurn(attempt, folder, needsTools);
  } finally {
    clearInterval(timer);
    tryTo(() => {
      for (const one of listAttempts(all)) if (one === attempt || !isAlive(one)) remove(one);
      fs.rmdirSync(all);
    });
  }
}

/**
 * Installs the packages of a folder from its lock file, unless they are there, and says so on
 * stderr. If the folder is not ours to write into, they go into the user's cache.
 * @param what names them in sentences: "the packages of the editor"
 * @param needsTools also install the course's devDependencies
 * @returns the folder that holds their `node_modules`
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
    throw new InstallError(
      `Could not install ${what}:\n${error.message}\n` +
        `${describeNeeds(error)} When the cause is gone, run the command again.`,
    );
  }
}

/**
 * The same for a clone or a workspace, whose files find their packages only in its own folder.
 * @throws InstallError
 */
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
      `${problem} They cannot be installed, because you cannot write into ${folder}. ` +
        'Ask its owner to run `npm ci` there, or work in a copy.',
    );
  const what = needsTools ? 'the maintainer tools' : 'the packages of the course';
  await installPackages(folder, what, needsTools);
}
