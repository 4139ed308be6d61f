/** Reads the ledger (a grade table's saved state), and updates it atomically with the table. */
import fs from 'node:fs';
import { UsageError } from '../../util/usage-error.ts';
import { renameWithRetry } from '../../util/rename-with-retry.mjs';
import { explainFailedWrite, writeClassFile, type ClassFiles } from '../tables/class-files.ts';
import { digestOf, FORMAT, Ledger } from './ledger.ts';
import { renameFields } from './stored-names.ts';

export const readBytes = (file: string): Buffer | undefined =>
  fs.existsSync(file) ? fs.readFileSync(file) : undefined;

/**
 * @returns undefined if the file is missing or damaged
 * @throws UsageError if its format is too new
 */
export function parseLedger(file: string): Ledger | undefined {
  let value: unknown;
  try {
    value = JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
  const { format } = Object(value) as { format?: unknown };
  if (typeof format === 'number' && format > FORMAT)
    throw new UsageError(
      `${file} was written in a newer format by a later version of the course. Update the course.`,
    );
  return Ledger.safeParse(renameFields(Ledger, value, 'code')).data;
}

export const formatLedger = (ledger: Ledger): string =>
  JSON.stringify(renameFields(Ledger, ledger, 'stored'));

type LedgerFiles = Pick<ClassFiles, 'table' | 'journal' | 'ledger'>;

const nextLedgerPath = ({ ledger }: LedgerFiles): string => `${ledger}.next`;

/** Returns the table's ledger, or undefined if it has none. @throws UsageError */
export function readLedger(files: LedgerFiles): Ledger | undefined {
  // If the table and the journal (results log) are both gone, ignore the ledger and start over.
  if (!fs.existsSync(files.table) && !fs.existsSync(files.journal)) return undefined;
  const next = parseLedger(nextLedgerPath(files));
  if (next?.tableDigest === digestOf(readBytes(files.table) ?? '')) return next;
  const ledger = parseLedger(files.ledger);
  // A power failure can leave a recently written file empty or filled with zero bytes.
  if (ledger || /^\0*$/.test(String(readBytes(files.ledger) ?? ''))) return ledger;
  throw new UsageError(
    `${files.ledger} is damaged. Move it elsewhere and rerun the command to recover the grades ` +
      'from the table and its .jsonl file.',
  );
}

/**
 * Writes the new ledger to `.next`, writes the table, then renames `.next`. After a crash at any
 * point, `readLedger` uses the table's digest to pick the matching ledger.
 */
export function writeWithLedger(files: LedgerFiles, ledger: Ledger, table: Buffer): void {
  const next = nextLedgerPath(files);
  const commit = (): void =>
    explainFailedWrite(files.ledger, () => renameWithRetry(next, files.ledger));
  const oldTable = readBytes(files.table);
  // If the previous write crashed before its rename, finish it before overwriting `.next`.
  if (oldTable && parseLedger(next)?.tableDigest === digestOf(oldTable)) commit();
  writeClassFile(next, formatLedger({ ...ledger, tableDigest: digestOf(table) }));
  if (!oldTable?.equals(table)) writeClassFile(files.table, table);
  commit();
}
