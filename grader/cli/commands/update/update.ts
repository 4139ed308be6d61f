import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../../engine/base/usage-error.ts';
import { isInside } from '../../../engine/loader/find-file.ts';
import { ROOT, WORKSPACE } from '../../../engine/paths.ts';
import { describeWriteError } from '../../../engine/saved/write-errors.ts';
import { writeFileWhole } from '../../../engine/saved/write-file-whole.ts';
import { finishUpdate, PREPARED_FOLDER } from './finish-update.mjs';
import { detectStyle } from '../../../formats/text/terminal-style.ts';
import { resolveTypedPath } from '../../args/typed-path.ts';
import { createPrinter } from '../../terminal/printer.ts';
import { readWorkspaceRecord } from '../../workspace/record.ts';
import type { CommandLine } from '../declarations/index.ts';
import { compareClone } from './compare-commits.ts';
import { compareWorkspace } from './compare-workspaces.ts';
import {
  COPIES_FOLDER,
  hintAtOwnRepository,
  LOCK_FILE,
  readIfThere,
  readVersion,
  refuseUpdate,
  START_FILE,
  type CourseUpdate,
} from './course-update.ts';
import { fetchCourse } from './fetch-course.ts';
import { planUpdate, type UpdateStep } from './plan-update.ts';
import { saveCopies, openScratchFolder, prepareUpdate } from './prepare-update.ts';
import { Repository } from './repository.ts';
import { updateLines } from './update-lines.ts';

/** Makes a path absolute, and passes URLs and remote names through. @throws UsageError */
function readSource(arg: string, root: string): string {
  const file = resolveTypedPath(arg);
  const remotes = Repository.find(root)?.run(['remote']).split('\n') ?? [];
  if (remotes.includes(arg)) return arg;
  if (fs.existsSync(file)) return file;
  // Accept npm-style git URLs, such as git+https://…
  if (/^[^/\\]{2,}:/.test(arg)) return arg.replace(/^git\+/, '');
  throw refuseUpdate(`There is no folder or archive ${arg}.`);
}

async function compare(root: string, source: string | undefined, scratch: string) {
  const record = readWorkspaceRecord(root);
  if (record) return compareWorkspace(root, record, source, scratch);
  const version = readVersion(readIfThere(path.join(root, 'package.json')), root);
  const isPath = source !== undefined && path.isAbsolute(source);
  if (isPath && !['.git', 'HEAD'].some((name) => fs.existsSync(path.join(source, name))))
    throw refuseUpdate(
      `A clone can only be updated from a git repository, and ${source} is not one.`,
    );
  return compareClone(fetchCourse(Repository.find(root), source, scratch), root, version, scratch);
}

/** Whether a file is generated, in which case changes to it aren't the student's work. */
const isGenerated = (file: string): boolean => file === LOCK_FILE || file.startsWith('.course/');

const MAX_NAMED_FILES = 10;

function assertNothingEdited(overwritten: readonly string[]): void {
  const edited = overwritten.filter((file) => !isGenerated(file));
  if (edited.length === 0) return;
  const more = edited.length - MAX_NAMED_FILES;
  throw refuseUpdate(
    [
      'You have edited these files, but the updated course needs its own versions of them:',
      ...edited.slice(0, MAX_NAMED_FILES).map((file) => `  ${file}`),
      ...(more > 0 ? [`  … and ${more} more`] : []),
      'To replace them and save copies of yours, run the command again with: -- --overwrite',
    ].join('\n'),
  );
}

/** Plans and stages the update. @returns its summary, or undefined if there's nothing to do */
function prepare(root: string, scratch: string, update: CourseUpdate, mayOverwrite: boolean) {
  const steps: UpdateStep[] = planUpdate(root, update.changes);
  const listFiles = (action: UpdateStep['action']): string[] =>
    steps.filter((step) => step.action === action).map(({ file }) => file);
  if (!mayOverwrite) assertNothingEdited(listFiles('overwrite'));
  const branch = update.commit?.(new Set(listFiles('overwrite')), listFiles('keep'));
  if (steps.length === 0 && !branch) return undefined;
  const copies = `${COPIES_FOLDER}/${new Date().toISOString().replaceAll(':', '-')}`;
  const lines = updateLines(update, steps, copies, (dir) => fs.existsSync(path.join(root, dir)));
  saveCopies(root, copies, steps);
  writeFileWhole(path.join(root, copies, 'summary.txt'), `${lines.join('\n')}\n`);
  prepareUpdate(root, scratch, steps, branch);
  return lines;
}

function finish(root: string): string[] {
  try {
    return finishUpdate(root);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

async function updateFolder(root: string, source: string | undefined, mayOverwrite: boolean) {
  const scratch = openScratchFolder(root);
  try {
    const update = await compare(root, source, scratch);
    const lines = prepare(root, scratch, update, mayOverwrite);
    if (lines) return [...lines, ...finish(root)];
    return [`${update.source} has nothing newer.`, ...hintAtOwnRepository(update.source)];
  } finally {
    fs.rmSync(scratch, { recursive: true, force: true });
  }
}

/** `npm run update [SOURCE]`: updates the course without changing the student's work. */
export async function updateCommand({ words, flags }: CommandLine<'update'>): Promise<number> {
  const [arg, other] = words;
  if (other !== undefined) throw new UsageError(`Specify only one source: npm run update ${arg}`);
  const root = flags.into === undefined ? WORKSPACE : resolveTypedPath(flags.into);
  if (!readWorkspaceRecord(root) && !fs.existsSync(path.join(root, START_FILE)))
    throw refuseUpdate(`${root} is neither a workspace nor a clone of the course.`);
  const print = createPrinter(detectStyle());
  if (fs.existsSync(path.join(root, PREPARED_FOLDER, 'plan.json')))
    print('Finished an update that had been interrupted.', ...finish(root));
  // When run from a different copy of the course, default to that copy as the source.
  const fallback =
    ROOT === root || isInside(ROOT, path.join(root, 'node_modules')) ? undefined : ROOT;
  try {
    const source = arg === undefined ? fallback : readSource(arg, root);
    print(...(await updateFolder(root, source, flags.overwrite ?? false)));
    return 0;
  } catch (error) {
    const { syscall, path: file = root } = error as NodeJS.ErrnoException;
    throw syscall ? refuseUpdate(`${file}: ${describeWriteError(error)}.`) : error;
  }
}
