/**
 * Merges the attempts (uploads) from earlier grading runs with those in the current download, so
 * that grading a partial download loses no grades.
 */
import path from 'node:path';
import { listReleasedTexts } from '../../course/skeletons.ts';
import { listDependencyLabs } from '../../engine/parent/submission/dependency-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { Attempt } from './attempt.ts';
import { addTo } from '../tables/people.ts';
import { explainNoLab } from '../../uploads/submission/read-labs.ts';
import { digestOf, type LedgerEntry, type Ledger } from '../ledger/ledger.ts';

export const isOnlyInLedger = ({ history }: Attempt): boolean => history?.isOnlyInLedger === true;
export const listEntries = ({ history }: Attempt): LedgerEntry[] =>
  Object.values(history?.entries ?? {});

const listGradeItems = (entry: LedgerEntry | undefined): readonly string[] =>
  entry?.gradeItems ?? Object.keys(entry?.resultKeys ?? {});

/**
 * Whether the attempt was submitted for any of the named grade items. Also returns true if the
 * ledger doesn't record what it was submitted for.
 */
export const isForGradeItems = (attempt: Attempt, names: readonly string[]): boolean =>
  listEntries(attempt)
    .map(listGradeItems)
    .some((items) => items.length === 0 || items.some((name) => names.includes(name)));

/**
 * Hashes the code of a lab and the labs it depends on, so that we can recognize identical programs.
 * Returns '' if the attempt lacks the lab.
 */
export function digestProgram({ parsed, history }: Attempt, lab: Lab): string {
  const program = parsed.labs[lab.id];
  const dependencies = listDependencyLabs(lab).map(({ id }) => parsed.labs[id]?.files);
  return (
    history?.entries[lab.id]?.digest ??
    (program ? digestOf(JSON.stringify([program.files, program.refused, dependencies])) : '')
  );
}

/** Returns a name for the decisions file that no other version of a lab's code can have. */
export function nameVersion({ name, paths }: Attempt, digest: string): string {
  const file = (paths.length === 1 && paths[0]) || name;
  return `${path.posix.basename(file)}@${digestOf(digest).slice(0, 6)}`;
}

/**
 * Whether an entry is unedited starter code. This is needed for ledgers from version 1.2.0, which
 * have no `isUntouched` field. It works only for labs that don't depend on other labs.
 */
function isStarterCode({ lab, files, digest }: LedgerEntry): boolean {
  const { folder } = LABS.find(({ id }) => id === lab) ?? {};
  let programs: Record<string, string>[] = [{}];
  for (const name of files) {
    const texts = listReleasedTexts(`labs/${folder}/${name}`);
    programs = programs.flatMap((program) => texts.map((text) => ({ ...program, [name]: text })));
  }
  return programs.some((program) => digest === digestOf(JSON.stringify([program, undefined, []])));
}

/** Rebuilds an earlier attempt with placeholder files. `refused` is why it was rejected. */
export function attemptFromEntry(entry: LedgerEntry): Attempt {
  const { lab, digest, refused, remarks, isUntouched = isStarterCode(entry) } = entry;
  const files = Object.fromEntries(entry.files.map((name) => [name, '…']));
  const program = refused === undefined ? { files } : { refused };
  const labFiles = { ...program, paths: entry.attempt.paths, remarks, isUntouched };
  const parsed = digest
    ? { labs: { [lab]: labFiles }, problems: [] }
    : { labs: {}, problems: [{ path: '', text: refused ?? '' }] };
  return { ...entry.attempt, parsed, history: { entries: { [lab]: entry }, isOnlyInLedger: true } };
}

function toEntryFields(fullAttempt: Attempt, lab: Lab, labsToGrade: readonly Lab[]) {
  const { parsed, history: _, ...attempt } = fullAttempt;
  const program = parsed.labs[lab.id];
  const remarks = [lab, ...listDependencyLabs(lab)].flatMap(
    ({ id }) => parsed.labs[id]?.remarks ?? [],
  );
  const refused = program ? program.refused : explainNoLab(parsed, labsToGrade);
  const files = Object.keys(program?.files ?? {});
  return { lab: lab.id, attempt, files, refused, remarks, isUntouched: program?.isUntouched };
}

export type CurrentDownload = {
  readonly attempts: readonly Attempt[];
  readonly labsToGrade: readonly Lab[];
  readonly gradeItems: readonly string[];
  readonly downloadPath: string;
  /** False if `--student` was used, in which case `attempts` has only that student's uploads. */
  readonly isWholeClass: boolean;
};

function findSameUpload(
  sameName: readonly LedgerEntry[],
  attempt: Attempt,
  lab: Lab,
  downloadPath: string,
): LedgerEntry | undefined {
  const own = sameName.filter((entry) => entry.attempt.sender.key === attempt.sender.key);
  const digest = digestProgram(attempt, lab);
  const same = own.find((entry) => entry.digest === digest);
  if (same || attempt.parsed.labs[lab.id]?.refused === undefined) return same;
  // Match a rejected upload by its download path instead. Its digest includes our error message, so
  // rewording that message would make the upload look new.
  return own.find((entry) => entry.refused && entry.digest && entry.downloadPath === downloadPath);
}

/** A run that is adding a download to the ledger. */
type Merge = {
  readonly ledger: Ledger;
  readonly download: CurrentDownload;
  readonly run: number;
  /** The entries from before this run, by lab and attempt name. */
  readonly earlierByName: ReadonlyMap<string, LedgerEntry[]>;
};

/** Creates or updates the ledger entry for one lab of an attempt. */
function recordAttempt(attempt: Attempt, lab: Lab, merge: Merge): LedgerEntry {
  const { ledger, download, run } = merge;
  const { downloadPath } = download;
  const digest = digestProgram(attempt, lab);
  const sameName = merge.earlierByName.get(`${lab.id} ${attempt.name}`) ?? [];
  const saved = findSameUpload(sameName, attempt, lab, downloadPath);

  // This upload replaces any other that had its name in this download.
  for (const other of sameName)
    if (digest && other !== saved && other.downloadPath === downloadPath)
      other.replacedIn = downloadPath;

  const isOtherFile = saved?.downloadPath !== downloadPath || saved.modified !== attempt.modified;
  if (saved?.isAssumedOnTime && isOtherFile) saved.isResent = true;

  const fields = {
    ...toEntryFields(attempt, lab, download.labsToGrade),
    gradeItems: [...new Set([...listGradeItems(saved), ...download.gradeItems])],
    downloadPath,
    lastRun: run,
  };
  const firstSeen = { firstRun: run, modified: attempt.modified, replacedIn: undefined };

  // If a student goes back to a version that they had replaced, it counts as a new upload.
  if (saved) return Object.assign(saved, fields, saved.replacedIn === downloadPath && firstSeen);

  // An entry from `importOldTable` (`lastRun` is 0) has no real digest, so match it by name.
  const imported = digest ? sameName.find(({ lastRun }) => lastRun === 0) : undefined;
  if (imported) return Object.assign(imported, fields, firstSeen, { digest, resultKeys: {} });

  const number = ++ledger.lastNumber;
  const entry = { number, digest, ...fields, ...firstSeen, owners: [], resultKeys: {} };
  ledger.entries.push(entry);
  return entry;
}

/** Records each lab of an attempt. An attempt that has none is recorded under the first lab. */
function addHistory(attempt: Attempt, merge: Merge): Attempt {
  const { labsToGrade } = merge.download;
  const submitted = labsToGrade.filter(({ id }) => attempt.parsed.labs[id]);
  const labs = submitted.length > 0 ? submitted : labsToGrade.slice(0, 1);
  const entries = labs.map((lab) => [lab.id, recordAttempt(attempt, lab, merge)]);
  return { ...attempt, history: { entries: Object.fromEntries(entries), isOnlyInLedger: false } };
}

/** Lists the entries of the graded labs that this download doesn't have. */
const listUnseenEntries = ({ ledger, download, run }: Merge): LedgerEntry[] =>
  ledger.entries.filter(
    ({ lab, lastRun }) => lastRun < run && download.labsToGrade.some(({ id }) => id === lab),
  );

/**
 * An attempt that has disappeared from its download stays in the ledger, with two exceptions: one
 * that was never graded, and a file that matched nobody on the roster and has since been renamed.
 */
function listWithdrawnEntries(merge: Merge): LedgerEntry[] {
  const { ledger, download, run } = merge;
  if (!download.isWholeClass) return [];

  const identifyFile = ({ digest, modified }: LedgerEntry): string => `${digest} ${modified}`;
  const newEntries = ledger.entries.filter(({ firstRun }) => firstRun === run);
  const newFiles = new Set(newEntries.map(identifyFile));
  const wasRenamed = (entry: LedgerEntry): boolean =>
    entry.isOffRoster === true && newFiles.has(identifyFile(entry));

  return listUnseenEntries(merge)
    .filter(({ downloadPath }) => downloadPath === download.downloadPath)
    .filter((entry) => Object.keys(entry.resultKeys).length === 0 || wasRenamed(entry));
}

/** Records a download's attempts in the ledger, and returns them along with earlier attempts. */
export function mergeAttempts(ledger: Ledger, download: CurrentDownload): Attempt[] {
  const earlierByName = new Map<string, LedgerEntry[]>();
  for (const entry of ledger.entries)
    addTo(earlierByName, `${entry.lab} ${entry.attempt.name}`, entry);
  const merge = { ledger, download, run: ++ledger.runCount, earlierByName };

  const current = download.attempts.map((attempt) => addHistory(attempt, merge));

  const withdrawn = new Set(listWithdrawnEntries(merge));
  ledger.entries = ledger.entries.filter((entry) => !withdrawn.has(entry));

  return [...current, ...listUnseenEntries(merge).map(attemptFromEntry)];
}
