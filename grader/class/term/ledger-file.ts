/** Reads the ledger, and writes it together with its table. */
import fs from 'node:fs';
import { UsageError } from '../../engine/base/usage-error.ts';
import { renamePatiently } from '../../engine/install/rename-patiently.mjs';
import { explainFailedWrite, writeClassFile, type ClassFiles } from '../tables/class-files.ts';
import { digestOf, FORMAT, Ledger } from './ledger.ts';

export const readBytes = (file: string): Buffer | undefined =>
  fs.existsSync(file) ? fs.readFileSync(file) : undefined;

/** @returns undefined if it is damaged @throws UsageError if a newer course has written it */
function parseLedger(file: string): Ledger | undefined {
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
  return Ledger.safeParse(value).data;
}

type LedgerFiles = Pick<ClassFiles, 'table' | 'journal' | 'ledger'>;

const nameNext = ({ ledger }: LedgerFiles): string => `${ledger}.next`;

/** @returns undefined if there is none @throws UsageError */
export function readLedger(files: LedgerFiles): Ledger | undefined {
  // An instructor who deletes the table and its journal wants to begin again.
  if (!fs.existsSync(files.table) && !fs.existsSync(files.journal)) return undefined;
  const next = parseLedger(nameNext(files));
  if (next?.table === digestOf(readBytes(files.table) ?? '')) return next;
  const ledger = parseLedger(files.ledger);
  // A loss of power can leave a file that was just written empty, or full of zero bytes.
  if (ledger || /^\0*$/.test(String(readBytes(files.ledger) ?? ''))) return ledger;
  throw new UsageError(
    `${files.ledger} is damaged. Move it elsewhere and rerun the command to recover the grades ` +
      'from the table and its .jsonl file.',
  );
}

/** Wherever a kill ends this, `readLedger` finds the ledger of the table that is there. */
export function writeWithLedger(files: LedgerFiles, ledger: Ledger, table: Buffer): void {
  const next = nameNext(files);
  const commit = (): void =>
    explainFailedWrite(files.ledger, () => renamePatiently(next, files.ledger));
  const old = readBytes(files.table);
  if (old && parseLedger(next)?.table === digestOf(old)) commit();
  writeClassFile(next, JSON.stringify({ ...ledger, table: digestOf(table) }));
  if (!old?.equals(table)) writeClassFile(files.table, table);
  commit();
}
