/**
 * Finds out whether the instructor has replaced the table with a backup, and if so, which ledger
 * goes with it. A backup that was renamed leaves its ledger behind, which identifies it even if the
 * table has been edited since. A copy can be identified only by its contents.
 */
import fs from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../util/usage-error.ts';
import { readNumber } from '../tables/cells.ts';
import type { ClassFiles } from '../tables/class-files.ts';
import { findBackupTable, hasSameFacts, listBackups, type BackupFiles } from './backups.ts';
import { compareWithLedger, type Comparison } from './compare-with-ledger.ts';
import { parseLedger, readBytes } from '../ledger/ledger-file.ts';
import { digestOf, type Ledger } from '../ledger/ledger.ts';
import { isMarkedCopy } from './mark-backups.ts';
import { noteResavedTable, noteUncertainRestore } from './uncertain-restores.ts';

export type Restore =
  /** The table is a backup, so the run continues from that backup's ledger. */
  | {
      readonly kind: 'table';
      readonly backup: string;
      /** False if typing the earlier grades could have produced the same table. */
      readonly isCertain: boolean;
      /** Whether the table is neither the renamed backup nor an exact copy, so was edited. */
      readonly isResaved: boolean;
      /** The ledger of the runs that are undone. */
      readonly undone: Ledger | undefined;
      /** The table's digest, if the backups of several different ledgers have that table. */
      readonly sharedDigest: string | undefined;
    }
  /** The instructor replaced the ledger, and `editCount` cells of the table differ from it. */
  | {
      readonly kind: 'ledger';
      readonly editCount: number;
      /** Whether there is a newer backup, so that more than the last run is undone. */
      readonly isOlder: boolean;
    }
  /** The table may be an edited copy of the backup with this digest. Its cells count as edits. */
  | { readonly kind: 'similar'; readonly digest: string }
  /** The table is a backup that has no ledger. Its cells count as edits. */
  | { readonly kind: 'no ledger'; readonly backup: string };

/** The ledger to continue from. `restore` is set if the table or the ledger has been replaced. */
type LedgerChoice = { readonly ledger: Ledger | undefined; readonly restore?: Restore };

type Candidate = Comparison & { readonly backup: BackupFiles; readonly isMissing: boolean };

/** Lists the distinct backups, the closest to the table first. */
function listCandidates(
  backups: readonly BackupFiles[],
  bytes: Buffer,
  encoding: string | undefined,
): Candidate[] {
  const all = backups.flatMap((backup) => {
    const ledger = parseLedger(backup.ledger);
    const isMissing = !fs.existsSync(backup.table);
    return ledger ? { ...compareWithLedger(ledger, bytes, encoding), backup, isMissing } : [];
  });
  // A crash while the backups were being renumbered can leave a second copy of a ledger.
  const isLeftover = ({ isMissing, ledger }: Candidate): boolean =>
    isMissing && all.some((other) => !other.isMissing && isDeepStrictEqual(other.ledger, ledger));
  const digest = digestOf(bytes);
  const isExact = ({ ledger, backup }: Candidate): number =>
    isMarkedCopy(bytes, backup) ? 2 : Number(ledger.tableDigest === digest);
  return all
    .filter((candidate) => candidate.distance < Infinity && !isLeftover(candidate))
    .toSorted(
      (a, b) =>
        a.distance - b.distance ||
        Number(b.isMissing) - Number(a.isMissing) ||
        isExact(b) - isExact(a),
    );
}

/**
 * The undone runs' scores may have been imported. Remembers them, so that they aren't mistaken for
 * manual grades when an export shows them.
 */
function keepUndoneScores(ledger: Ledger, undone: Ledger): void {
  const hasSameOwners = isDeepStrictEqual(ledger.hiddenItems ?? {}, undone.hiddenItems ?? {});
  const records = new Map(
    ledger.students.map((record) => [`${record.number} ${record.id}`, record]),
  );
  for (const { number, id, writtenScores, suspendedScores = {} } of undone.students) {
    const record = records.get(`${number} ${id}`);
    if (!record) continue;
    for (const [key, scores] of Object.entries({ ...suspendedScores, ...writtenScores })) {
      const known = record.writtenScores[key] ?? record.suspendedScores?.[key] ?? [];
      const added = scores.filter(
        (score) => !known.includes(score) && score !== readNumber(record.rosterRow[key]),
      );
      if (added.length === 0) continue;
      record.formerScores = [...new Set([...(record.formerScores ?? []), ...added])];
      // As the oldest scores, they're forgotten once an export shows any of the others.
      if (hasSameOwners && key in writtenScores) record.writtenScores[key] = [...added, ...known];
    }
  }
}

/** Finds the backup that has a table with this digest, but no ledger. */
const findLoneTable = (backups: readonly BackupFiles[], digest: string): string | undefined =>
  backups.find(
    ({ table, ledger }) => !fs.existsSync(ledger) && digestOf(fs.readFileSync(table)) === digest,
  )?.table;

/** Returns a backup's ledger for use as the table's, unless the table had none at the time. */
const adopt = (ledger: Ledger): Ledger | undefined =>
  ledger.backupOf === 'table' ? undefined : { ...ledger, backupOf: undefined };

/** Whether the table was resaved with one changed cell, so someone probably typed that value. */
const seemsTyped = (bytes: Buffer, backup: Ledger, current: Comparison | undefined): boolean =>
  current?.distance === 1 &&
  backup.tableDigest !== digestOf(bytes) &&
  isDeepStrictEqual(backup.columnKeys, current.ledger.columnKeys);

/** Handles a backup's ledger that has replaced the table's own. @throws UsageError */
function acceptRestoredLedger(files: ClassFiles, saved: Ledger, editCount: number): LedgerChoice {
  const backups = listBackups(files.table);
  const left = editCount > 0 && findLoneTable(backups, saved.tableDigest);
  const newest = backups.find(({ table }) => table === findBackupTable(files.table, 0));
  const isOlder = ((newest && parseLedger(newest.ledger)) ?? saved).runCount > saved.runCount;
  if (!left) return { ledger: adopt(saved), restore: { kind: 'ledger', editCount, isOlder } };
  throw new UsageError(
    `You restored a backup's ledger, but not its table. Rename ${left} to ${files.table} too.`,
  );
}

/** What the files on disk say about where the table came from. */
type Evidence = {
  readonly bytes: Buffer;
  /** The ledger next to the table. */
  readonly saved: Ledger | undefined;
  /** How the table differs from `saved`. */
  readonly current: Comparison | undefined;
  /** The number of cells that differ. It's 0 without a ledger, which leaves nothing to compare. */
  readonly distance: number;
  /** The backups whose mark the table has, so that it must be a copy of one of them. */
  readonly copied: readonly BackupFiles[];
  /** The number of backups that have lost their table. */
  readonly missingCount: number;
};

/** Whether a backup explains the table better than the table's own ledger does. */
function isBetterMatch(candidate: Candidate, evidence: Evidence): boolean {
  const { current, distance, copied, missingCount } = evidence;
  // Several missing tables have probably been deleted, not renamed.
  const winsTie = candidate.distance === distance && candidate.isMissing && missingCount === 1;
  const isCloser = candidate.distance < distance || copied.includes(candidate.backup) || winsTie;
  if (!isCloser) return false;

  // A run that crashed right after its backup has left nothing to undo.
  return !current || !hasSameFacts(candidate.edited, current.edited);
}

/**
 * If exactly one backup has lost its table, the instructor has probably renamed that table to
 * restore it, so it beats a closer match.
 * @param matches the backups that explain the table, the closest first
 */
function chooseBackup(matches: readonly Candidate[], missingCount: number): Candidate | undefined {
  const [closest] = matches;
  // If a backup was renamed and a different one was then copied over it, the copy is exact.
  if (closest?.distance === 0 || missingCount !== 1) return closest;
  return matches.find(({ isMissing }) => isMissing) ?? closest;
}

/** Continues from the best backup's ledger, unless the table merely resembles that backup. */
function restoreBackup(
  best: Candidate,
  matches: readonly Candidate[],
  { bytes, saved, current, distance, copied }: Evidence,
): LedgerChoice {
  const { backup, isMissing: wasRenamed } = best;
  const digest = best.ledger.tableDigest;
  const isCertain = wasRenamed || copied.includes(backup);
  if (!isCertain && (best.distance > 0 || seemsTyped(bytes, best.ledger, current)))
    return { ledger: saved, restore: { kind: 'similar', digest } };

  const isRival = ({ ledger }: Candidate): boolean =>
    ledger.tableDigest === digest && !hasSameFacts(ledger, best.ledger);
  const restore: Restore = {
    kind: 'table',
    backup: backup.table,
    isCertain,
    isResaved: !isCertain && digest !== digestOf(bytes),
    undone: saved,
    sharedDigest: !wasRenamed && matches.some(isRival) ? digest : undefined,
  };

  const ledger = adopt(best.ledger);
  if (ledger && saved) {
    keepUndoneScores(ledger, saved);
    if (!isCertain) noteUncertainRestore(ledger, saved, distance);
  }
  return { ledger, restore };
}

/**
 * Chooses the ledger that goes with the table. It doesn't write any files.
 * @param saved the ledger next to the table
 * @param encoding the value of `--encoding`
 * @throws UsageError
 */
export function findRestore(
  files: ClassFiles,
  saved: Ledger | undefined,
  encoding: string | undefined,
): LedgerChoice {
  // 1. Compare the table with its ledger. A crash can leave a table that has only zero bytes.
  const bytes = readBytes(files.table);
  const hasTable = bytes !== undefined && bytes.some(Boolean);
  const current = saved && hasTable ? compareWithLedger(saved, bytes, encoding) : undefined;
  const distance = current?.distance ?? 0;
  const backups = listBackups(files.table);
  if (saved?.backupOf) return acceptRestoredLedger(files, saved, distance);
  if (!hasTable) return { ledger: saved };

  // 2. Look for signs that a backup has been renamed or copied.
  const missingCount = backups.filter(({ table }) => !fs.existsSync(table)).length;
  const isUntouched = saved?.tableDigest === digestOf(bytes);
  const copied = isUntouched ? [] : backups.filter((backup) => isMarkedCopy(bytes, backup));
  if (saved && !isUntouched && copied.length === 0) noteResavedTable(saved, backups);
  if (current?.distance === 0 && missingCount + copied.length === 0) return { ledger: saved };

  // 3. Find the backup that explains the table best.
  const evidence = { bytes, saved, current, distance, copied, missingCount };
  const candidates = listCandidates(backups, bytes, encoding);
  const matches = candidates.filter((candidate) => isBetterMatch(candidate, evidence));
  const best = chooseBackup(matches, missingCount);

  // 4. An exact copy of a backup that has no ledger beats an inexact match.
  const lone = distance > 0 && best?.distance !== 0 && findLoneTable(backups, digestOf(bytes));
  if (lone) return { ledger: saved, restore: { kind: 'no ledger', backup: lone } };
  return best ? restoreBackup(best, matches, evidence) : { ledger: saved };
}
