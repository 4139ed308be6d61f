/**
 * Merges the attempts (uploads) of earlier grading runs with those in the current download, so that
 * a partial download loses no grades. The ledger (saved state) has an entry per attempt and lab. An
 * entry's `first` and `last` are the runs that saw it, `source` is its download's path, and `jobs`
 * has the keys of its test results.
 */
import { listReleasedTexts } from '../../engine/loader/skeletons.ts';
import { listDependencyLabs } from '../../engine/programs/dependency-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { Attempt } from '../download/read-hand-ins.ts';
import { addTo } from '../people/people.ts';
import { explainNoLab } from '../submission/read-labs.ts';
import { digestOf, type LedgerEntry, type Ledger } from './ledger.ts';

export const isOnlyInLedger = ({ history }: Attempt): boolean => history?.isOnlyInLedger === true;
export const listEntries = ({ history }: Attempt): LedgerEntry[] =>
  Object.values(history?.entries ?? {});

const listColumns = (entry: LedgerEntry | undefined): readonly string[] =>
  entry?.columns ?? Object.keys(entry?.jobs ?? {});

/** Whether the attempt was downloaded for one of these columns, or its columns aren't recorded. */
export const isForColumns = (attempt: Attempt, names: readonly string[]): boolean =>
  listEntries(attempt)
    .map(listColumns)
    .some((columns) => columns.length === 0 || columns.some((name) => names.includes(name)));

/** Hashes the code of a lab and the labs it depends on. Equal digests get equal grades. */
export function digestProgram({ parsed, history }: Attempt, lab: Lab): string {
  const program = parsed.labs[lab.id];
  const dependencies = listDependencyLabs(lab).map(({ id }) => parsed.labs[id]?.files);
  return (
    history?.entries[lab.id]?.digest ??
    (program ? digestOf(JSON.stringify([program.files, program.refused, dependencies])) : '')
  );
}

/** Whether the files match released starter code. For 1.2.0 ledgers, which lack `isUntouched`. */
function isStarterCode({ lab, files, digest }: LedgerEntry): boolean {
  const { folder } = LABS.find(({ id }) => id === lab) ?? {};
  let programs: Record<string, string>[] = [{}];
  for (const name of files) {
    const texts = listReleasedTexts(`labs/${folder}/${name}`);
    programs = programs.flatMap((program) => texts.map((text) => ({ ...program, [name]: text })));
  }
  return programs.some((program) => digest === digestOf(JSON.stringify([program, undefined, []])));
}

/** Reconstructs an attempt that isn't in the current download, with placeholder file contents. */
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

function describeAttempt(full: Attempt, lab: Lab, labsToGrade: readonly Lab[]) {
  const { parsed, history: _, ...attempt } = full;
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
  readonly columns: readonly string[];
  readonly source: string;
  /** False with `--student`, when `attempts` is only one student's part of the download. */
  readonly isWholeClass: boolean;
};

/** Records a download's attempts in the ledger, and returns them along with earlier attempts. */
export function mergeAttempts(ledger: Ledger, download: CurrentDownload): Attempt[] {
  const { attempts, labsToGrade, source, isWholeClass } = download;
  const run = ++ledger.runs;
  const byName = new Map<string, LedgerEntry[]>();
  for (const entry of ledger.entries) addTo(byName, `${entry.lab} ${entry.attempt.name}`, entry);
  const recordAttempt = (attempt: Attempt, lab: Lab): LedgerEntry => {
    const digest = digestProgram(attempt, lab);
    const sameName = byName.get(`${lab.id} ${attempt.name}`) ?? [];
    const saved = sameName.find(
      (other) => other.digest === digest && other.attempt.sender.key === attempt.sender.key,
    );
    for (const other of sameName)
      if (digest && other !== saved && other.source === source) other.replacedIn = source;
    const columns = [...new Set([...listColumns(saved), ...download.columns])];
    const fields = { ...describeAttempt(attempt, lab, labsToGrade), columns, source, last: run };
    const firstSeen = { first: run, modified: attempt.modified, replacedIn: undefined };
    // Resubmitting a version that was replaced in this download counts as a new upload.
    if (saved) return Object.assign(saved, fields, saved.replacedIn === source && firstSeen);
    // An entry that predates the ledger (its `last` run is 0) can only be matched by name.
    const preLedger = digest ? sameName.find(({ last }) => last === 0) : undefined;
    if (preLedger) return Object.assign(preLedger, fields, firstSeen, { digest, jobs: {} });
    const entry = { number: ++ledger.count, digest, ...fields, ...firstSeen, owners: [], jobs: {} };
    ledger.entries.push(entry);
    return entry;
  };
  const current = attempts.map((attempt): Attempt => {
    const labs = labsToGrade.filter(({ id }) => attempt.parsed.labs[id]);
    const recorded = labs.length > 0 ? labs : labsToGrade.slice(0, 1);
    const entries = recorded.map((lab) => [lab.id, recordAttempt(attempt, lab)]);
    return { ...attempt, history: { entries: Object.fromEntries(entries), isOnlyInLedger: false } };
  });
  const wasNotSeen = ({ lab, last }: LedgerEntry): boolean =>
    last < run && labsToGrade.some(({ id }) => id === lab);
  const fileIdentity = ({ digest, modified }: LedgerEntry): string => `${digest} ${modified}`;
  const newFiles = new Set(ledger.entries.filter(({ first }) => first === run).map(fileIdentity));
  // Forget an attempt that is gone from its download if it was never graded, or if it matched
  // nobody on the roster (`isStranger`) and the same file has reappeared under a new name.
  const isWithdrawn = (entry: LedgerEntry): boolean =>
    isWholeClass &&
    wasNotSeen(entry) &&
    entry.source === source &&
    (Object.keys(entry.jobs).length === 0 ||
      (entry.isStranger === true && newFiles.has(fileIdentity(entry))));
  ledger.entries = ledger.entries.filter((entry) => !isWithdrawn(entry));
  return [...current, ...ledger.entries.filter(wasNotSeen).map(attemptFromEntry)];
}
