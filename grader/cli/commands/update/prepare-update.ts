/** Phase 1 of `npm run update`: stages the new files in `.grades`, so it's safe to interrupt. */
import fs from 'node:fs';
import path from 'node:path';
import { PREPARED_FOLDER } from './finish-update.mjs';
import { writeFileAtomic } from '../../../util/write-file-atomic.ts';
import { type BranchMove, START_FILE } from './course-update.ts';
import type { UpdateStep } from './plan-update.ts';
import { renameWithRetry } from '../../../util/rename-with-retry.mjs';

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Creates an empty scratch folder, and removes any left behind by interrupted updates. */
export function openScratchFolder(root: string): string {
  const grades = path.join(root, '.grades');
  fs.mkdirSync(grades, { recursive: true });
  for (const name of fs.readdirSync(grades)) {
    const pid = Number(/^update\.(\d+)$/.exec(name)?.[1]);
    if (pid === process.pid || (pid > 0 && !isRunning(pid)))
      fs.rmSync(path.join(grades, name), { recursive: true, force: true });
  }
  const folder = path.join(grades, `update.${process.pid}`);
  fs.mkdirSync(folder);
  return folder;
}

/** Whether a folder is in an update's scratch folder, which has the same name in every release. */
export const isInScratchFolder = (folder: string): boolean =>
  /[\\/]\.grades[\\/]update\.\d+$/.test(path.dirname(folder));

/**
 * Backs up each edited file that the update will replace. If the student's version is being kept,
 * saves a copy of the new version instead.
 */
export function saveCopies(root: string, into: string, steps: readonly UpdateStep[]): void {
  for (const { file, action, after } of steps) {
    if (action === 'overwrite' || action === 'replace-edit' || action === 'merge')
      writeFileAtomic(path.join(root, into, 'yours', file), fs.readFileSync(path.join(root, file)));
    if (action === 'keep' && after) writeFileAtomic(path.join(root, into, 'new', file), after);
  }
}

/** The files needed to resume an interrupted update. They're installed first, in reverse order. */
const RESUME_FILES = ['package.json', START_FILE, 'grader/cli/commands/update/finish-update.mjs'];

/**
 * Stages the update. If the process is interrupted after this returns, the user's next command
 * finishes the update.
 */
export function prepareUpdate(
  root: string,
  scratch: string,
  steps: readonly UpdateStep[],
  branch: BranchMove | undefined,
): void {
  const folder = path.join(scratch, 'prepared');
  fs.mkdirSync(folder);
  const rank = ({ file }: UpdateStep): number => -RESUME_FILES.indexOf(file);
  const applied = steps
    .filter(({ action }) => action !== 'keep')
    .toSorted((a, b) => rank(a) - rank(b));
  for (const [index, { after, isExecutable }] of applied.entries()) {
    const mode = isExecutable ? 0o777 : 0o666;
    if (after) fs.writeFileSync(path.join(folder, `${index}`), after, { mode });
  }
  if (branch) fs.writeFileSync(path.join(folder, 'index'), branch.index); // For git's index.
  const plan = {
    format: 1,
    steps: applied.map(({ file, diskState: found, after }) => ({ file, found, isRemoved: !after })),
    branch: branch && { from: branch.from, to: branch.to },
  };
  fs.writeFileSync(path.join(folder, 'plan.json'), JSON.stringify(plan));
  const destination = path.join(root, PREPARED_FOLDER);
  // A folder without a plan is left over from an update that was interrupted during cleanup.
  if (!fs.existsSync(path.join(destination, 'plan.json')))
    fs.rmSync(destination, { recursive: true, force: true });
  renameWithRetry(folder, destination);
}
