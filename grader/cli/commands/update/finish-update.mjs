// The second half of `npm run update`: moves prepared files into their places. A kill can leave the
// course half old and half new, so this is plain JavaScript, and imports nothing of the course.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/** It has plan.json, and the new text of step N in the file N. It appears whole, by one rename. */
export const PREPARED_FOLDER = '.grades/update';

/** A path from somebody else's list must not lead out of the folder, or into git's own files. */
export const isPlainPath = (file) =>
  file.split('/').every((name) => !/^(\.*|\.git)$|[\\:\0]/i.test(name));

/** What a plan remembers of a file, to notice that it was edited afterwards. */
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

function removeEmptyFolders(top, file) {
  try {
    for (let at = path.dirname(file); at !== '.'; at = path.dirname(at))
      fs.rmdirSync(path.join(top, at));
  } catch {
    // This folder has other files.
  }
}

/** Not `rmSync`: in some versions of Node for Windows, that silently deletes nothing. */
function removeFile(file) {
  try {
    fs.unlinkSync(file);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
  }
}

/** `place` may lie on another disk, as a mounted folder does. */
function moveFile(prepared, place) {
  try {
    fs.renameSync(prepared, place);
  } catch (error) {
    if (error.code !== 'EXDEV') throw error;
    fs.copyFileSync(prepared, `${place}.update-part`);
    fs.renameSync(`${place}.update-part`, place);
  }
}

const MAX_TRIES = 25;

/** On Windows, a virus scanner can hold a file for a moment. */
function doPatiently(work) {
  for (let tries = 1; ; tries++) {
    try {
      return work();
    } catch (error) {
      const isHeldUp = process.platform === 'win32' && /^E(PERM|ACCES|BUSY)$/.test(error.code);
      if (!isHeldUp || tries === MAX_TRIES) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
    }
  }
}

function takeStep(top, { file, found, isRemoved }, index) {
  const [prepared, place] = [path.join(top, PREPARED_FOLDER, `${index}`), path.join(top, file)];
  // The step has been taken, or somebody has edited the file since the plan was made.
  if (describeFile(place) !== found) return;
  if (isRemoved) {
    removeFile(place);
    removeEmptyFolders(top, file);
  } else if (fs.existsSync(prepared)) {
    fs.mkdirSync(path.dirname(place), { recursive: true });
    moveFile(prepared, place);
  }
}

/** Git runs in a process group of its own: if it were killed with us, its lock would stay. */
function runGit(top, args, input = 'ignore') {
  const detached = process.platform !== 'win32';
  const stdio = [input, 'pipe', 'pipe'];
  const { status, stdout, stderr } = spawnSync('git', args, { cwd: top, detached, stdio });
  if (status !== 0) throw new Error(`${stderr ?? 'git cannot be started'}`.trim());
  return `${stdout}`.trim();
}

/** @returns false if the user has made another commit since the plan was made */
function moveBranch(top, { from, to }) {
  const head = runGit(top, ['rev-parse', 'HEAD']);
  if (head !== from) return head === to;
  const entries = fs.openSync(path.join(top, PREPARED_FOLDER, 'index'));
  runGit(top, ['update-index', '-z', '--index-info'], entries);
  fs.closeSync(entries);
  runGit(top, ['update-ref', '-m', 'npm run update', 'HEAD', to, from]);
  return true;
}

function readPlan(file) {
  const plan = JSON.parse(fs.readFileSync(file, 'utf8'));
  const commits = plan.branch ? [plan.branch.from, plan.branch.to] : [];
  const isWhole =
    plan.format === 1 &&
    plan.steps.every((step) => isPlainPath(step.file)) &&
    commits.every((commit) => /^[0-9a-f]+$/.test(commit));
  if (!isWhole) throw new Error('its plan is damaged');
  return plan;
}

/**
 * Takes the steps that are left of a prepared update. Each is one rename, and can be repeated.
 * @returns what the user must still know
 * @throws an Error with a sentence
 */
export function finishUpdate(top) {
  const folder = path.join(top, PREPARED_FOLDER);
  const plan = path.join(folder, 'plan.json');
  try {
    const { steps, branch } = readPlan(plan);
    for (const [index, step] of steps.entries()) doPatiently(() => takeStep(top, step, index));
    const isCommitted = !branch || moveBranch(top, branch);
    doPatiently(() => removeFile(plan));
    // With the plan still there, `resumeUpdate` would start the command again without end.
    if (fs.existsSync(plan)) throw new Error('its plan.json cannot be deleted');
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
 * No command runs on half a course: this finishes an interrupted update, and then runs the typed
 * command in a new process, which loads only new files.
 */
export function resumeUpdate(top) {
  if (!fs.existsSync(path.join(top, PREPARED_FOLDER, 'plan.json'))) return;
  try {
    const done = 'An interrupted update is now finished. See .grades/updates for what changed.';
    console.error([done, ...finishUpdate(top)].join('\n'));
  } catch (error) {
    console.error(error.message);
    process.exit(2);
  }
  const again = spawnSync(process.execPath, process.argv.slice(1), { stdio: 'inherit' });
  process.exit(again.status ?? 2);
}
