/** Reads the submissions in a platform's download. They are matched to students later. */
import fs from 'node:fs';
import path from 'node:path';
import { formatCommand } from '../../course/format-command.ts';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';
import { UsageError } from '../../util/usage-error.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { FilesByLab } from '../submission/choose-files.ts';
import { findSubmissionFolders, type SubmissionFolder } from './find-submission-folders.ts';
import { isGradescopeList, readGradescopeList } from './gradescope-export.ts';
import {
  parsePlainName,
  parsePlatformName,
  type ParsedName,
  type Sender,
} from './platform-names.ts';
import { listZip } from '../submission/read-zip.ts';
import { isArchive, openArchive, stripArchiveExtension } from '../submission/archives.ts';
import { findOriginalName } from '../submission/copy-names.ts';
import {
  arrangeEntries,
  describeProblem,
  formatLimit,
  isClutter,
  openOnDisk,
  quote,
  RefusedError,
  type Item,
} from '../submission/items.ts';
import {
  DOWNLOAD_BUDGETS,
  MAX_ARCHIVE_BYTES,
  MAX_DOWNLOAD_BYTES,
  MAX_SUBMISSIONS,
} from '../submission/limits.ts';
import { asSubmission, readLabs, type SubmittedLabs } from '../submission/read-labs.ts';
import { UploadBudget } from '../submission/upload-budget.ts';

/** A submission that has been selected for grading. */
export type ClassSubmission = {
  /** The submission's name in the download. Its results are saved under this name. */
  readonly student: string;
  /** When the work was submitted, in ms since the epoch. Falls back to the modification time. */
  readonly at: number;
  readonly labs: FilesByLab;
  /** The IDs of the labs to grade. Defaults to all the labs in the submission. */
  readonly counts?: readonly string[];
};

/** One attempt: the files that a student submitted together. */
export type Upload = Pick<ParsedName, 'sender' | 'moment' | 'order' | 'isLate'> & {
  readonly name: string;
  /** The name of the parent folder. */
  readonly folder: string;
  /** The paths of the attempt's files and folders within the download. */
  readonly paths: readonly string[];
  /** The student's original file names, without archive extensions. */
  readonly uploads: readonly string[];
  readonly modified: number;
  readonly parsed: SubmittedLabs;
};

/** Something in the download that is not a submission. */
export type OtherFile = { readonly path: string; readonly why: string; readonly isOdd?: true };

export type Download = { readonly attempts: Upload[]; readonly others: OtherFile[] };

export type DownloadOptions = {
  readonly labsToGrade: readonly Lab[];
  /** Whether the reference solution replaces the student's earlier labs (`--base solution`). */
  readonly usesReferenceBase?: boolean;
  readonly findRow?: ((name: string) => number | undefined) | undefined;
  /** Whether the instructor has excluded this name or path. */
  readonly isIgnored?: (name: string) => boolean;
  /** The files that the command itself reads and writes. */
  readonly ownFiles?: readonly string[];
};

type NamedItem = ParsedName & { readonly item: Item };

const STUDENT_FILES = new Set(LABS.flatMap((lab) => listLabFiles(lab).written));

/** Restores an attempt's original file names, keeping only the newest upload of each lab file. */
function restoreNames(parts: readonly NamedItem[]): Item[] {
  const items = parts.map(({ item, upload, order = 0 }) => {
    const name = item.kind === 'folder' || upload === '' ? item.name : upload;
    return withTime({ ...item, name }, order);
  });
  const latest = new Map<string, number>();
  for (const { name, modified } of items.toSorted((a, b) => a.modified - b.modified))
    latest.set(findOriginalName(name), modified);
  const isReplaced = ({ name, modified }: Item): boolean =>
    STUDENT_FILES.has(findOriginalName(name)) &&
    modified < (latest.get(findOriginalName(name)) ?? 0);
  return items.filter((item) => !isReplaced(item));
}

/**
 * Overrides the modification time of an item and its contents. The real times in a platform's
 * download are useless, because they record when the files were unpacked.
 */
const withTime = (item: Item, modified: number): Item => ({
  ...item,
  modified,
  list: (onCount) => item.list(onCount).map((inner) => withTime(inner, modified)),
});

/**
 * Reads the student's name and login from a Blackboard receipt, whose first line looks like
 * `Name: Ada Lovelace (ada)`.
 */
async function readReceipt({ sender, item }: NamedItem): Promise<Sender> {
  const bytes = item.kind === 'file' && item.size < 100_000 && (await item.read().catch(() => ''));
  const [, start = '', login] = /^([^\n]*)\(([^()\n]+)\)\s*\n/.exec(String(bytes)) ?? [];
  const fullName = start.replace(/^[^:：]*[:：]/, '').trim();
  return login && sender.key.endsWith(`_${login}`) ? { ...sender, text: login, fullName } : sender;
}

async function readParts(
  parts: readonly NamedItem[],
  folder: SubmissionFolder,
  options: DownloadOptions,
) {
  const [first] = parts;
  const { labsToGrade, isIgnored, usesReferenceBase = false } = options;
  const problem = (text: string): SubmittedLabs => ({ labs: {}, problems: [{ path: '', text }] });
  if (first?.item.kind === 'link') return problem('It is a link. Only plain files are graded.');
  const budget =
    (first && folder.spent?.get(first.item)) ?? new UploadBudget({ outer: folder.shared });
  try {
    budget.spend('searched', parts.length);
    const isWhole = first && !first.sender.platform && first.upload === '';
    const top = isWhole
      ? asSubmission(first.item, budget)
      : { name: '', path: first?.attempt ?? '', items: restoreNames(parts) };
    return await readLabs(top, {
      labsToGrade,
      budget,
      usesReferenceBase,
      isIgnored: (item) => isIgnored?.(item.path) ?? false,
    });
  } catch (error) {
    return problem(describeProblem(error, first?.item ?? { path: '' }));
  }
}

/** Avoids `Math.max(...all)`, which overflows the stack on a large array. */
const findMax = (all: readonly number[]): number => all.reduce((a, b) => Math.max(a, b));

async function readAttempt(
  [first, ...more]: readonly [NamedItem, ...NamedItem[]],
  folder: SubmissionFolder,
  options: DownloadOptions,
): Promise<Upload> {
  const parts = [first, ...more];
  const whole = parts.find(({ item }) => item.kind !== 'file' || isArchive(item))?.item;
  const receipt = parts.find(({ isReceipt }) => isReceipt);
  const orders = parts.flatMap(({ order }) => order ?? []);
  const parsed = await readParts(parts, folder, options);
  const archives = Object.values(parsed.labs).flatMap(({ paths }) =>
    (paths[0] ?? '').split('/').filter((name) => stripArchiveExtension(name) !== name),
  );
  const uploads = [...parts.map(({ upload }) => upload), ...archives];
  return {
    name: whole ? stripArchiveExtension(whole.name) : first.attempt.replace(/^\//, ''),
    folder: folder.name,
    sender: receipt ? await readReceipt(receipt) : first.sender,
    moment: first.moment,
    order: orders.length > 0 ? findMax(orders) : undefined,
    ...(first.isLate !== undefined && { isLate: parts.some(({ isLate }) => isLate) }),
    paths: parts.map(({ item }) => item.path),
    uploads: uploads.filter((name) => name !== '').map(stripArchiveExtension),
    modified: findMax(parts.map(({ item }) => item.modified)),
    parsed,
  };
}

const IGNORED = 'Excluded by the decisions file.';

/** Explains why an item isn't part of a submission, or returns undefined if it is part of one. */
function explainOther(named: NamedItem, options: DownloadOptions): OtherFile | undefined {
  const { item, sender, attempt, upload } = named;
  const other = (why: string): OtherFile => ({ path: item.path, why });
  if (isClutter(item.name)) return other('Created by an operating system or editor.');
  if (options.ownFiles?.includes(item.file ?? ''))
    return other(`Used by ${formatCommand('class')}.`);
  const names = [item.path, item.name, stripArchiveExtension(item.name), attempt, sender.key];
  if (names.some((name) => options.isIgnored?.(name))) return other(IGNORED);
  if (sender.platform || upload !== '' || item.kind !== 'file' || isArchive(item)) return undefined;
  if (/^index\.html?$/i.test(item.name) || isGradescopeList(item))
    return other('An index file generated by the platform.');
  if (options.findRow?.(sender.text) !== undefined) return undefined;
  return { ...other('Not a folder or archive, and its name matches no student.'), isOdd: true };
}

/**
 * Reads Gradescope's metadata file. Errors aren't fatal if the file is in a nested archive, because
 * a student may have uploaded it.
 */
async function readList({ items, shared }: SubmissionFolder, download: Download) {
  const file = items.find(isGradescopeList);
  try {
    if (file) shared?.spend('bytes', file.size);
    return await readGradescopeList(items);
  } catch (error) {
    if (!file || !shared) throw error;
    download.others.push({ path: file.path, why: (error as Error).message, isOdd: true });
    return new Map<string, ParsedName>();
  }
}

async function readFolder(folder: SubmissionFolder, download: Download, options: DownloadOptions) {
  const attempts = new Map<string, [NamedItem, ...NamedItem[]]>();
  const listed = await readList(folder, download);
  for (const item of folder.items) {
    const parsed =
      listed.get(item.name) ??
      parsePlatformName(item.name) ??
      parsePlainName(item.name, item.kind === 'file');
    const named = { ...parsed, item };
    const other = explainOther(named, options);
    if (other) download.others.push(other);
    else if (!attempts.get(named.attempt)?.push(named)) attempts.set(named.attempt, [named]);
  }
  if (attempts.size > MAX_SUBMISSIONS)
    throw new UsageError(`The download has more than ${formatLimit(MAX_SUBMISSIONS)} submissions.`);
  for (const parts of attempts.values())
    download.attempts.push(await readAttempt(parts, folder, options));
}

/**
 * If the same submission name appears in several folders, prefixes each one with its folder,
 * because the submissions may be from different students.
 */
function makeNamesDistinct(attempts: readonly Upload[]): Upload[] {
  const findFolder = ({ paths }: Upload): string => path.posix.dirname(paths[0] ?? '');
  const folders = new Map<string, Set<string>>();
  for (const one of attempts)
    folders.set(one.name, (folders.get(one.name) ?? new Set<string>()).add(findFolder(one)));
  return attempts.map((one) => {
    if (folders.get(one.name)?.size === 1) return one;
    const name = path.posix.join(findFolder(one), one.name);
    return {
      ...one,
      name,
      sender: one.sender.platform ? one.sender : { ...one.sender, key: name },
    };
  });
}

/**
 * Appends a number to duplicate names, because grades are saved by name. The newest attempt keeps
 * the original name.
 */
function numberDuplicates(attempts: readonly Upload[]): Upload[] {
  const counts = new Map<string, number>();
  return attempts
    .toSorted((a, b) => b.modified - a.modified)
    .map((one) => {
      const count = (counts.get(one.name) ?? 0) + 1;
      counts.set(one.name, count);
      return count === 1 ? one : { ...one, name: `${one.name}/${count}` };
    })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * Opens a folder or archive. A zip may exceed the per-student size limit, because it could contain
 * the whole class's submissions.
 */
async function openLarge(
  item: Item,
  opened: number[],
  budget: UploadBudget,
): Promise<readonly Item[]> {
  if (item.kind === 'folder') return budget.list(item);
  if (item.size <= MAX_ARCHIVE_BYTES || !item.file || !/\.zip$/i.test(item.name))
    return openArchive(item, budget);
  if (item.size > MAX_DOWNLOAD_BYTES)
    throw new RefusedError(`${quote(item.name)} exceeds ${formatLimit(MAX_DOWNLOAD_BYTES)} bytes.`);
  const descriptor = fs.openSync(item.file, 'r');
  opened.push(descriptor);
  return arrangeEntries(await listZip(descriptor, item.name, budget), item.path);
}

/** Reads a folder of submissions, or one archive of them. @throws UsageError */
export async function readDownload(file: string, options: DownloadOptions): Promise<Download> {
  const top = openOnDisk(fs.realpathSync(file), '');
  const opened: number[] = [];
  try {
    const whole = new UploadBudget({ owner: quote(top.name), times: DOWNLOAD_BUDGETS });
    const items = await openLarge(top, opened, whole).catch((error: unknown) => {
      throw new UsageError(describeProblem(error, { path: top.name }));
    });
    const folders = await findSubmissionFolders(
      { name: top.name, items },
      {
        findRow: options.findRow,
        // Treat an unreadable item as a submission, so that the error is reported when it's read.
        open: (item, budget) => openLarge(item, opened, budget).catch(() => []),
        isLeftOut: ({ path: shown, file: own = '' }) =>
          Boolean(options.ownFiles?.includes(own) || options.isIgnored?.(shown)),
      },
    );
    const download: Download = { attempts: [], others: [] };
    for (const folder of folders) await readFolder(folder, download, options);
    return { ...download, attempts: numberDuplicates(makeNamesDistinct(download.attempts)) };
  } finally {
    for (const descriptor of opened) fs.closeSync(descriptor);
  }
}
