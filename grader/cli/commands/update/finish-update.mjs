// Phase 2 of `npm run update`: moves the prepared files into place. An interruption can leave the
// course partly updated, so this file is plain JavaScript and imports no course code.
// Don't move it: the updater of every release installs it first, by this path.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/**
 * The staging folder, which is created by an atomic rename. It contains plan.json and the new
 * contents for each step, in a file named after the step's number.
 */
export const PREPARED_FOLDER = '.grades/update';

/** Whether an untrusted relative path stays inside the folder and out of `.git`. */
export const isPlainPath = (file) =>
  file.split('/').every((name) => !/^(\.*|\.git)$|[\\:\0]/i.test(name));

/** Returns a file's hash or status, which the plan stores in order to detect later edits. */
export function describeFile(file) {
  try {
    if (!fs.lstatSync(file).isFile()) return 'no plain file';
    return createHash('sha256').update(fs.readFileSync(file)).digest('hex');
  } catch (error) {
    if (error.code === 'ENOENT') return 'missing';
    if (error.code === 'ENOTDIR') return 'no plain file';
    throw error;
  }
}

function removeEmptyFolders(root, file) {
  try {
    for (let folder = path.dirname(file); folder !== '.'; folder = path.dirname(folder))
      fs.rmdirSync(path.join(root, folder));
  } catch {
    // The folder isn't empty, so stop here.
  }
}

/** Moves a file. Falls back to copying if the destination is on a different file system. */
function moveFile(prepared, destination) {
  try {
    fs.renameSync(prepared, destination);
  } catch (error) {
    if (error.code !== 'EXDEV') throw error;
    fs.copyFileSync(prepared, `${destination}.update-part`);
    fs.renameSync(`${destination}.update-part`, destination);
  }
}

const MAX_TRIES = 25;

/** Retries `work` on Windows, where a virus scanner can briefly lock a file. */
function retryIfLocked(work) {
  for (let tries = 1; ; tries++) {
    try {
      return work();
    } catch (error) {
      const isLocked = process.platform === 'win32' && /^E(PERM|ACCES|BUSY)$/.test(error.code);
      if (!isLocked || tries === MAX_TRIES) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
    }
  }
}

function applyStep(root, { file, found: stateWhenPlanned, isRemoved }, index) {
  const prepared = path.join(root, PREPARED_FOLDER, `${index}`);
  const destination = path.join(root, file);
  // Skip a step that already ran, or whose file has been edited since the plan was made.
  if (describeFile(destination) !== stateWhenPlanned) return;
  if (isRemoved) {
    fs.rmSync(destination, { force: true });
    removeEmptyFolders(root, file);
  } else if (fs.existsSync(prepared)) {
    fs.mkdirSync(path.dirname(destination), { recursive: true });
    moveFile(prepared, destination);
  }
}

/** Runs git in its own process group: if git were killed with us, it would leave a stale lock. */
function runGit(root, args, input = 'ignore') {
  const detached = process.platform !== 'win32';
  const stdio = [input, 'pipe', 'pipe'];
  const { status, stdout, stderr } = spawnSync('git', args, { cwd: root, detached, stdio });
  if (status !== 0) throw new Error(`${stderr ?? 'git cannot be started'}`.trim());
  return `${stdout}`.trim();
}

/** Moves HEAD to the update's commit. Returns false if the user has committed in the meantime. */
function moveBranch(root, { from, to }) {
  const head = runGit(root, ['rev-parse', 'HEAD']);
  if (head !== from) return head === to;
  const entries = fs.openSync(path.join(root, PREPARED_FOLDER, 'index'));
  runGit(root, ['update-index', '-z', '--index-info'], entries);
  fs.closeSync(entries);
  runGit(root, ['update-ref', '-m', 'npm run update', 'HEAD', to, from]);
  return true;
}

function readPlan(file) {
  const plan = JSON.parse(fs.readFileSync(file, 'utf8'));
  const commits = plan.branch ? [plan.branch.from, plan.branch.to] : [];
  const isValid =
    plan.format === 1 &&
    plan.steps.every((step) => isPlainPath(step.file)) &&
    commits.every((commit) => /^[0-9a-f]+$/.test(commit));
  if (!isValid) throw new Error('its plan is damaged');
  return plan;
}

/**
 * Applies the remaining steps of a prepared update. Each step is atomic and idempotent.
 * @returns warnings to show the user
 * @throws an Error with a user-facing message
 */
export function finishUpdate(root) {
  const folder = path.join(root, PREPARED_FOLDER);
  const plan = path.join(folder, 'plan.json');
  try {
    const { steps, branch } = readPlan(plan);
    for (const [index, step] of steps.entries()) retryIfLocked(() => applyStep(root, step, index));
    const isCommitted = !branch || moveBranch(root, branch);
    retryIfLocked(() => fs.rmSync(plan, { force: true }));
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    return isCommitted ? [] : ["The update hasn't been committed to git yet. Run: npm run update"];
  } catch (error) {
    throw new Error(
      `The update in ${PREPARED_FOLDER} cannot be finished: ${error.message}\nYour work is ` +
        'safe. Fix the problem, then run the command again.',
      { cause: error },
    );
  }
}

/**
 * Finishes an interrupted update, then reruns the user's command in a new process. This ensures
 * that no command runs on a mix of old and new files.
 */
export function resumeUpdate(root) {
  if (!fs.existsSync(path.join(root, PREPARED_FOLDER, 'plan.json'))) return;
  try {
    const done = 'Finished an update that had been interrupted. See .grades/updates for details.';
    console.error([done, ...finishUpdate(root)].join('\n'));
  } catch (error) {
    console.error(error.message);
    process.exit(2);
  }
  const rerun = spawnSync(process.execPath, process.argv.slice(1), { stdio: 'inherit' });
  process.exit(rerun.status ?? 2);
}
