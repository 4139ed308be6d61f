/**
 * Merges the attempts (uploads) from earlier grading runs with those in the current download, so
 * that grading a partial download loses no grades.
 */
import { listReleasedTexts } from '../../engine/loader/skeletons.ts';
import { listDependencyLabs } from '../../engine/programs/dependency-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { Attempt } from '../download/read-download.ts';
import { addTo } from '../people/people.ts';
import { explainNoLab } from '../submission/read-labs.ts';
import { digestOf, type LedgerEntry, type Ledger } from './ledger.ts';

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

/** Records a download's attempts in the ledger, and returns them along with earlier attempts. */
export function mergeAttempts(ledger: Ledger, download: CurrentDownload): Attempt[] {
  const { attempts, labsToGrade, downloadPath, isWholeClass } = download;
  const run = ++ledger.runCount;
  const byName = new Map<string, LedgerEntry[]>();
  for (const entry of ledger.entries) addTo(byName, `${entry.lab} ${entry.attempt.name}`, entry);
  const recordAttempt = (attempt: Attempt, lab: Lab): LedgerEntry => {
    const digest = digestProgram(attempt, lab);
    const sameName = byName.get(`${lab.id} ${attempt.name}`) ?? [];
    const saved = findSameUpload(sameName, attempt, lab, downloadPath);
    for (const other of sameName)
      if (digest && other !== saved && other.downloadPath === downloadPath)
        other.replacedIn = downloadPath;
    const gradeItems = [...new Set([...listGradeItems(saved), ...download.gradeItems])];
    const seen = { gradeItems, downloadPath, lastRun: run };
    const fields = { ...toEntryFields(attempt, lab, labsToGrade), ...seen };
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
  };
  const current = attempts.map((attempt): Attempt => {
    const labs = labsToGrade.filter(({ id }) => attempt.parsed.labs[id]);
    const recorded = labs.length > 0 ? labs : labsToGrade.slice(0, 1);
    const entries = recorded.map((lab) => [lab.id, recordAttempt(attempt, lab)]);
    return { ...attempt, history: { entries: Object.fromEntries(entries), isOnlyInLedger: false } };
  });
  const wasNotSeen = ({ lab, lastRun }: LedgerEntry): boolean =>
    lastRun < run && labsToGrade.some(({ id }) => id === lab);
  const wasNeverGraded = (entry: LedgerEntry) => Object.keys(entry.resultKeys).length === 0;
  const fileIdentity = ({ digest, modified }: LedgerEntry): string => `${digest} ${modified}`;
  const newFiles = new Set(ledger.entries.filter((e) => e.firstRun === run).map(fileIdentity));
  // Keep attempts that have disappeared from their download, with two exceptions: attempts that
  // were never graded, and files that matched nobody on the roster and have since been renamed.
  const isWithdrawn = (entry: LedgerEntry): boolean =>
    isWholeClass &&
    wasNotSeen(entry) &&
    entry.downloadPath === downloadPath &&
    (wasNeverGraded(entry) || (entry.isOffRoster === true && newFiles.has(fileIdentity(entry))));
  ledger.entries = ledger.entries.filter((entry) => !isWithdrawn(entry));
  return [...current, ...ledger.entries.filter(wasNotSeen).map(attemptFromEntry)];
}
