// Checks the installed npm packages. Plain JavaScript, because it runs before they're installed.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { listFolder } from '../../util/list-folder.mjs';

const PLATFORM = `${process.platform}-${process.arch}`;

export const readJson = (...parts) => JSON.parse(fs.readFileSync(path.join(...parts), 'utf8'));

/** Returns the folder of package `name`, as resolved from the folder `from`. */
export function findPackage(name, from) {
  // Without the slash, Node would treat a package such as `events` as a built-in module.
  const paths = createRequire(path.join(from, 'package.json')).resolve.paths(`${name}/`) ?? [];
  const folders = paths.map((parent) => path.join(parent, name));
  const location = folders.find((folder) => fs.existsSync(path.join(folder, 'package.json')));
  return location && fs.realpathSync(location);
}

/** Walks the dependency tree, collecting packages that are missing or for a different platform. */
function checkDependencies(folder, missing, unusable, seen) {
  if (seen.has(folder)) return;
  seen.add(folder);
  const { name, dependencies = {}, optionalDependencies = {} } = readJson(folder, 'package.json');
  // Native binaries ship as one optional package per platform, and npm installs the matching one.
  const binaries = Object.keys(optionalDependencies).filter((binary) => binary.includes(PLATFORM));
  if (binaries.length > 0 && !binaries.some((binary) => findPackage(binary, folder)))
    unusable.add(name);
  for (const dependency of Object.keys(dependencies)) {
    if (dependency in optionalDependencies) continue;
    const location = findPackage(dependency, folder);
    if (location) checkDependencies(location, missing, unusable, seen);
    else missing.add(dependency);
  }
}

/** Returns the local tarball that a lock file entry points to, such as the packed course. */
export const findArchive = ({ resolved }) => /^file:(.+\.tgz)$/.exec(resolved ?? '')?.[1];

/** Computes a tarball's `integrity` checksum in npm's format. */
export const hashArchive = (bytes) =>
  `sha512-${createHash('sha512').update(bytes).digest('base64')}`;

/** npm's record of the installed packages. npm writes it last, so it marks a complete install. */
export const INSTALLED_LIST = 'node_modules/.package-lock.json';

/** npm omits package-lock.json when it packs a package, so the course ships this copy. */
export const LOCK_COPY = 'grader/course/install/course-lock.json';

/** Whether the user has added devDependencies. The course's own are only for maintainers. */
export function hasAddedDevDependencies(folder) {
  const courseLock = fs.existsSync(path.join(folder, LOCK_COPY)) && readJson(folder, LOCK_COPY);
  const maintainerTools = courseLock.packages?.[''].devDependencies ?? {};
  const { devDependencies = {} } = readJson(folder, 'package.json');
  return Object.keys(devDependencies).some((name) => !Object.hasOwn(maintainerTools, name));
}

/** With `needsTools`, the maintainers' tools (the devDependencies) must be installed too. */
function matchesLockFile(folder, needsTools) {
  const includesDev = needsTools || hasAddedDevDependencies(folder);
  const installed = readJson(folder, INSTALLED_LIST).packages;
  return Object.entries(readJson(folder, 'package-lock.json').packages).every(([key, locked]) => {
    if (locked.dev && !includesDev) return true;
    const archive = findArchive(locked);
    if (archive === undefined)
      return !key || locked.optional || installed[key]?.version === locked.version;
    return installed[key]?.integrity === hashArchive(fs.readFileSync(path.join(folder, archive)));
  });
}

/** The first file in a workspace's packed course. It contains a checksum of the other files. */
export const CHECKSUM_FILE = 'CHECKSUM';

/** Whether `installed` was unpacked from this tarball, or the tarball has no `CHECKSUM_FILE`. */
function isUnpackedFrom(archive, installed) {
  const start = fs.readFileSync(archive).subarray(0, 65_536);
  const tar = gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH });
  // A tarball starts with the name of its first file, followed by its contents at byte 512.
  if (!tar.toString('latin1', 0, 100).startsWith(`package/${CHECKSUM_FILE}\0`)) return true;
  const file = path.join(installed, CHECKSUM_FILE);
  return fs.existsSync(file) && tar.includes(fs.readFileSync(file));
}

/**
 * Compares the dependencies themselves with the lock file. Other package managers don't write
 * `INSTALLED_LIST`, and may replace a package without removing that list.
 */
function hasLockedDependencies(folder) {
  const { packages } = readJson(folder, 'package-lock.json');
  return Object.keys(readJson(folder, 'package.json').dependencies ?? {}).every((name) => {
    const locked = packages[`node_modules/${name}`];
    const installed = findPackage(name, folder);
    if (!locked?.version || !installed) return true;
    if (readJson(installed, 'package.json').version !== locked.version) return false;
    const archive = findArchive(locked);
    return archive === undefined || isUnpackedFrom(path.join(folder, archive), installed);
  });
}

/**
 * Whether packages are symlinked instead of installed by npm, in which case there is no
 * `INSTALLED_LIST`.
 */
const hasLinkedPackages = (folder) =>
  listFolder(path.join(folder, 'node_modules')).some(({ stats }) => stats.isSymbolicLink());

const OUTDATED = 'The installed packages are out of date.';
const HALF_INSTALLED = 'The packages are only partially installed.';

/** Returns an error message if the dependencies of `folder` are missing, outdated or unusable. */
export function findPackageProblem(folder, needsTools = false) {
  const has = (file) => fs.existsSync(path.join(folder, file));
  // A course installed as a package has no lock file, and its dependencies are sibling folders.
  const hasLockFile = has('package-lock.json');
  if (hasLockFile && !has('node_modules')) return 'The packages are not installed yet.';
  const [missing, unusable] = [new Set(), new Set()];
  try {
    checkDependencies(folder, missing, unusable, new Set());
    if (hasLockFile && has(INSTALLED_LIST) && !matchesLockFile(folder, needsTools)) return OUTDATED;
    if (hasLockFile && !hasLockedDependencies(folder)) return OUTDATED;
    if (hasLockFile && !has(INSTALLED_LIST) && !hasLinkedPackages(folder)) return HALF_INSTALLED;
  } catch {
    return HALF_INSTALLED;
  }
  if (missing.size > 0) return `Some packages are missing: ${[...missing].slice(0, 3).join(', ')}.`;
  if (unusable.size === 0) return undefined;
  const reason = `${[...unusable][0]} cannot run on ${PLATFORM}`;
  return `The packages were installed for a different platform: ${reason}.`;
}
