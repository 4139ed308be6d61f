/** Looks inside an attachment for a lab's code, a suite or grades, which must not be published. */
import fs from 'node:fs';
import path from 'node:path';
import { hasArchiveSignature, isArchive, openArchive } from '../../class/submission/archives.ts';
import { findOriginalName } from '../../class/submission/copy-names.ts';
import { openOnDisk, RefusedError, type Item } from '../../class/submission/items.ts';
import { MAX_ARCHIVE_BYTES } from '../../class/submission/limits.ts';
import { OverBudgetError, UploadBudget } from '../../class/submission/upload-budget.ts';
import { nameClassFiles } from '../../class/tables/class-files.ts';
import { decodePage, isCode } from '../../engine/install/locate-file.ts';
import { RECORD_FILE } from '../../engine/install/places.mjs';
import { isOriginalText } from '../../engine/loader/skeletons.ts';
import { listStudentFiles } from '../../engine/programs/provided-files.ts';
import { LABS } from '../../labs/index.ts';
import type { Reason } from './private-files.ts';
import { isGradesText, isGradesWorkbook } from './recognize-grades.ts';

/** Matches the paths in an archive that only solutions, test programs and submissions have. */
const ANSWER_PATHS = [
  /\/solutions\/lab\d|\/DEBRIEF\.md$|\/steps\/[a-e]\d[^/]*\.md$/i,
  /\/(alternates|variants|mutants|starting-points)\/.*\.ts$/,
  /\/(submissions|\.grades)\//,
];
const SKIPPED_FOLDER = /^(node_modules|\.git|__MACOSX)$/;
const LEDGER = /\.ledger\.json$/;
/** The endings of the other files that `class` writes next to a table. */
const COMPANION = /\.(jsonl|(remarks|files|decisions)\.csv|decisions\.lines\.json)$/;

/** Whether a file has the name of one that students write, and isn't just the skeleton. */
function isWrittenCode(name: string, text: string): boolean {
  // An example that uses Node's modules instead of the harness may be called `client.ts` too.
  if (/from ['"]node:/.test(text) && !text.includes('#harness')) return false;

  // Platforms put the student's name and an underscore before the file's.
  const ownName = name.split('_').at(-1);
  const skeletons = listStudentFiles(LABS).filter((file) => path.basename(file) === ownName);
  return skeletons.length > 0 && !skeletons.some((file) => isOriginalText(file, text));
}

function inspectCode(name: string, place: string, text: string): Reason | undefined {
  if (/\bdefineSuite\b/.test(text) || place.includes('/scenarios/')) return 'packedSuite';
  return isWrittenCode(name, text) ? 'packedWork' : undefined;
}

/** Returns undefined for a file that is encrypted, damaged or too large. */
async function tryToRead(item: Item, budget: UploadBudget): Promise<Buffer | undefined> {
  try {
    return item.size > MAX_ARCHIVE_BYTES ? undefined : await budget.read(item);
  } catch (error) {
    if (error instanceof RefusedError && !(error instanceof OverBudgetError)) return undefined;
    throw error;
  }
}

async function inspectEntries(
  entries: readonly Item[],
  budget: UploadBudget,
  depth: number,
): Promise<Reason | undefined> {
  for (const entry of entries) {
    if (SKIPPED_FOLDER.test(entry.name)) continue;
    budget.assertDepth(entry, depth);

    const isWorkspace = entry.path.endsWith(`/${RECORD_FILE}`);
    if (isWorkspace || ANSWER_PATHS.some((pattern) => pattern.test(entry.path)))
      return 'packedWork';

    const reason = await (entry.kind === 'folder'
      ? inspectEntries(budget.list(entry), budget, depth + 1)
      : inspectFile(entry, budget, depth));
    if (reason) return reason;
  }
  return undefined;
}

/** @param depth how many archives, and folders within them, enclose the file */
async function inspectFile(
  item: Item,
  budget: UploadBudget,
  depth: number,
): Promise<Reason | undefined> {
  if (LEDGER.test(item.name)) return 'grades';

  const bytes = await tryToRead(item, budget);
  const name = findOriginalName(item.name);
  if (depth > 0 && isCode(name))
    return inspectCode(name, item.path, bytes ? decodePage(bytes) : '');
  if (!bytes) return isArchive(item) ? 'unreadable' : undefined;
  if (!hasArchiveSignature(bytes)) return isGradesText(bytes) ? 'grades' : undefined;

  try {
    const entries = await openArchive(item, budget);
    const isWorkbook = entries.some((entry) => entry.name === 'xl');
    if (isWorkbook && (await isGradesWorkbook(bytes))) return 'grades';
    return await inspectEntries(entries, budget, depth + 1);
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    // A file such as `trace.json.gz` starts like an archive, but doesn't claim to be one.
    return isArchive(item) ? 'unreadable' : undefined;
  }
}

/** Returns why the contents of a file in the course or workspace `home` can't be published. */
export async function findPrivateContent(home: string, file: string): Promise<Reason | undefined> {
  // Pages, pictures and loose code are judged by their place, as is everything in `solutions/`.
  if (/\.(md|svg|png)$/.test(file) || isCode(file) || file.startsWith('solutions/'))
    return undefined;

  const real = fs.realpathSync(path.join(home, file));
  if (fs.existsSync(nameClassFiles(real.replace(COMPANION, '.csv')).ledger)) return 'grades';
  return inspectFile(openOnDisk(real, path.basename(real)), new UploadBudget(), 0);
}
