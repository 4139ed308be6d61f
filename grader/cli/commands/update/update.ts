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
import { keepCopies, openScratchFolder, prepareUpdate } from './prepare-update.ts';
import { Repository } from './repository.ts';
import { updateLines } from './update-lines.ts';

/** A path becomes a whole one; an address or the name of a remote stays. @throws UsageError */
function readSource(typed: string, top: string): string {
  const file = resolveTypedPath(typed);
  const remotes = Repository.find(top)?.run(['remote']).split('\n') ?? [];
  if (remotes.includes(typed)) return typed;
  if (fs.existsSync(file)) return file;
  // As npm writes an address of git.
  if (/^[^/\\]{2,}:/.test(typed)) return typed.replace(/^git\+/, '');
  throw refuseUpdate(`There is no folder or archive ${typed}.`);
}

/** @throws UsageError */
async function compare(top: string, source: string | undefined, scratch: string) {
  const record = readWorkspaceRecord(top);
  if (record) return compareWorkspace(top, record, source, scratch);
  const version = readVersion(readIfThere(path.join(top, 'package.json')), top);
  const isPath = source !== undefined && path.isAbsolute(source);
  if (isPath && !['.git', 'HEAD'].some((name) => fs.existsSync(path.join(source, name))))
    throw refuseUpdate(
      `A clone can only be updated from a git repository, and ${source} is not one.`,
    );
  return compareClone(fetchCourse(Repository.find(top), source, scratch), top, version, scratch);
}

/** Programs write these, so a change in them is not somebody's work. */
const isGenerated = (file: string): boolean => file === LOCK_FILE || file.startsWith('.course/');

const MAX_NAMED_FILES = 10;

/** @throws UsageError */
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

/** Writes down all that is to be done and to be said. @returns what is to be said */
function prepare(top: string, scratch: string, update: CourseUpdate, mayOverwrite: boolean) {
  const steps: UpdateStep[] = planUpdate(top, update.changes);
  const listFiles = (action: UpdateStep['action']): string[] =>
    steps.filter((one) => one.action === action).map(({ file }) => file);
  if (!mayOverwrite) assertNothingEdited(listFiles('overwrite'));
  const branch = update.commit?.(new Set(listFiles('overwrite')), listFiles('keep'));
  if (steps.length === 0 && !branch) return undefined;
  const copies = `${COPIES_FOLDER}/${new Date().toISOString().replaceAll(':', '-')}`;
  const lines = updateLines(update, steps, copies, (one) => fs.existsSync(path.join(top, one)));
  keepCopies(top, copies, steps);
  writeFileWhole(path.join(top, copies, 'summary.txt'), `${lines.join('\n')}\n`);
  prepareUpdate(top, scratch, steps, branch);
  return lines;
}

/** @throws UsageError */
function finish(top: string): string[] {
  try {
    return finishUpdate(top);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

async function updateFolder(top: string, source: string | undefined, mayOverwrite: boolean) {
  const scratch = openScratchFolder(top);
  try {
    const update = await compare(top, source, scratch);
    const lines = prepare(top, scratch, update, mayOverwrite);
    if (lines) return [...lines, ...finish(top)];
    return [`${update.source} has nothing newer.`, ...hintAtOwnRepository(update.source)];
  } finally {
    fs.rmSync(scratch, { recursive: true, force: true });
  }
}

/** `npm run update [SOURCE]`: takes a newer course, and leaves the student's work as it is. */
export async function updateCommand({ words, flags }: CommandLine<'update'>): Promise<number> {
  const [typed, other] = words;
  if (other !== undefined) throw new UsageError(`Specify only one source: npm run update ${typed}`);
  const top = flags.into === undefined ? WORKSPACE : resolveTypedPath(flags.into);
  if (!readWorkspaceRecord(top) && !fs.existsSync(path.join(top, START_FILE)))
    throw refuseUpdate(`${top} is neither a workspace nor a clone of the course.`);
  const print = createPrinter(detectStyle());
  if (fs.existsSync(path.join(top, PREPARED_FOLDER, 'plan.json')))
    print('An interrupted update is now finished.', ...finish(top));
  // A course from elsewhere offers itself.
  const offered = ROOT === top || isInside(ROOT, path.join(top, 'node_modules')) ? undefined : ROOT;
  try {
    const source = typed === undefined ? offered : readSource(typed, top);
    print(...(await updateFolder(top, source, flags.overwrite ?? false)));
    return 0;
  } catch (error) {
    const { syscall, path: file = top } = error as NodeJS.ErrnoException;
    throw syscall ? refuseUpdate(`${file}: ${describeWriteError(error)}.`) : error;
  }
}
