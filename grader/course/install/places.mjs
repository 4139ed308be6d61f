// Locates workspaces and caches. Plain JavaScript, because it runs before packages are installed.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** This file lists what `init` wrote. It marks a *workspace*, the folder that a student uses. */
export const RECORD_FILE = '.course/workspace.json';
export const LAUNCHER_FILE = '.course/start.mjs';
/** The compressed solutions, correct and buggy. Only the package for students has this file. */
export const SOURCES_FILE = 'sources.json.gz';

const isWorkspace = (folder) => fs.existsSync(path.join(folder, RECORD_FILE));

/** Whether the course in `root` is an installed npm package rather than a git clone. */
export const isInstalledCourse = (root) => path.basename(path.dirname(root)) === 'node_modules';

function findEnclosingWorkspace(folder) {
  if (isWorkspace(folder)) return folder;
  const parent = path.dirname(folder);
  return parent === folder ? undefined : findEnclosingWorkspace(parent);
}

/** Returns the workspace whose node_modules contains the course in `root`, if any. */
function findOwnWorkspace(root) {
  const owner = path.resolve(root, '../..');
  return isInstalledCourse(root) && isWorkspace(owner) ? owner : undefined;
}

/** Returns the student's working folder for the course in `root`. A clone is its own workspace. */
export const findWorkspace = (root) =>
  isInstalledCourse(root)
    ? (findOwnWorkspace(root) ?? findEnclosingWorkspace(process.cwd()) ?? process.cwd())
    : root;

/**
 * If the course in `root` is run from a workspace that has a different copy of the course, returns
 * that copy's start script.
 */
export function findOtherLauncher(root) {
  const workspace = findWorkspace(root);
  const launcher = path.join(workspace, LAUNCHER_FILE);
  const isPacked = fs.existsSync(path.join(root, SOURCES_FILE));
  return workspace !== root && !isPacked && fs.existsSync(launcher) ? launcher : undefined;
}

/** Whether we may write to `folder`. Anything under node_modules is left to npm. */
export function canWriteInto(folder) {
  if (folder.split(path.sep).includes('node_modules')) return false;
  try {
    fs.accessSync(folder, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** The file in each cache folder that holds the path of the folder it belongs to. */
const OWNER_FILE = 'owner.txt';

function deleteOrphanedCaches(parent) {
  for (const name of fs.readdirSync(parent)) {
    try {
      const owner = fs.readFileSync(path.join(parent, name, OWNER_FILE), 'utf8');
      if (owner && !fs.existsSync(owner)) fs.rmSync(path.join(parent, name), { recursive: true });
    } catch {
      // Another command is creating or deleting this cache.
    }
  }
}

function createUserCache(owner) {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  const home = XDG_CACHE_HOME || LOCALAPPDATA || path.join(os.homedir(), '.cache');
  const parent = path.resolve(home, 'partial-failure');
  const cache = path.join(parent, createHash('sha256').update(owner).digest('hex').slice(0, 16));
  if (!fs.existsSync(path.join(cache, OWNER_FILE))) {
    fs.mkdirSync(cache, { recursive: true });
    fs.writeFileSync(path.join(cache, OWNER_FILE), owner);
    deleteOrphanedCaches(parent);
  }
  fs.accessSync(cache, fs.constants.W_OK);
  return fs.realpathSync(cache);
}

/** Returns a per-user cache folder for files that can't be stored in the folder `owner`. */
export function openUserCache(owner) {
  try {
    return createUserCache(owner);
  } catch {
    // Without a home directory (common in containers), use a temporary folder for this command.
    const cache = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'partial-failure-')));
    process.once('exit', () => fs.rmSync(cache, { recursive: true, force: true }));
    return cache;
  }
}

const bundleFolders = new Map();

export function openBundleFolder(root) {
  if (canWriteInto(root)) return path.join(root, 'node_modules/.cache/partial-failure');
  if (!bundleFolders.has(root)) bundleFolders.set(root, path.join(openUserCache(root), 'bundles'));
  return bundleFolders.get(root);
}
