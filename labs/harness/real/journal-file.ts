/**
 * The format of a *journal*, the append-only file that holds a real node's saves. Each record has a
 * checksum, because a crash may *tear* the last one (leave it partly written).
 */
import fs from 'node:fs';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import type { Plain } from '../env.ts';
import { copyParsed } from '../data/plain.ts';
import { applyChanges, type CellChanges } from './delta.ts';

/** A journal's first record, which is a snapshot of the whole disk. */
export type JournalStart = {
  /** How many times the node had started when it wrote this journal. */
  readonly life: number;
  /** The node's total number of saves, across restarts. */
  readonly saves: number;
  readonly cells: { readonly [cell: string]: Plain }; // A *cell* is a key on the node's disk.
};

/** A 4-byte length and a 4-byte CRC-32. */
const HEADER_BYTES = 8;
const EMPTY: JournalStart = { life: 0, saves: 0, cells: {} };

export function encodeRecord(content: JournalStart | CellChanges): Buffer {
  const payload = Buffer.from(JSON.stringify(content));
  const record = Buffer.allocUnsafe(HEADER_BYTES + payload.length);
  record.writeUInt32BE(payload.length, 0);
  record.writeUInt32BE(crc32(payload), 4);
  payload.copy(record, HEADER_BYTES);
  return record;
}

/** Returns the payload of the record at `offset`, if the record is intact. */
function findRecord(bytes: Buffer, offset: number): Buffer | undefined {
  if (offset + HEADER_BYTES > bytes.length) return undefined;
  const end = offset + HEADER_BYTES + bytes.readUInt32BE(offset);
  // Reject empty records, since zeros left by a power failure would have a valid checksum.
  if (end === offset + HEADER_BYTES || end > bytes.length) return undefined;
  const payload = bytes.subarray(offset + HEADER_BYTES, end);
  return crc32(payload) === bytes.readUInt32BE(offset + 4) ? payload : undefined;
}

/** Parses records up to the first torn one. @throws Error if an intact record comes after that */
function readRecords(file: string): unknown[] {
  const bytes = fs.readFileSync(file);
  const records: unknown[] = [];
  let end = 0;
  for (let payload; (payload = findRecord(bytes, end)); end += HEADER_BYTES + payload.length)
    records.push(JSON.parse(payload.toString()));
  // A crash tears only the last record. Ignoring damage elsewhere would lose durable saves.
  for (let offset = end + 1; offset < bytes.length; offset++)
    if (findRecord(bytes, offset))
      throw new Error(`${file} is damaged at byte ${end}, before the end of its saved data`);
  return records;
}

const JOURNAL_NAME = /^journal-(\d+)$/;
export const journalPath = (folder: string, number: number): string =>
  path.join(folder, `journal-${number}`);

/** Lists the sequence numbers of the journals in a folder, newest first. */
export const listJournals = (folder: string): number[] =>
  fs
    .readdirSync(folder)
    .flatMap((name) => JOURNAL_NAME.exec(name)?.[1] ?? [])
    .map(Number)
    .toSorted((a, b) => b - a);

/** Whether these bytes are a partial write of the very first record of a new node. */
function isTornFirstRecord(bytes: Buffer): boolean {
  const written = bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1);
  return written.equals(encodeRecord({ ...EMPTY, life: 1 }).subarray(0, written.length));
}

/**
 * Recovers the disk contents from the newest journal whose first record is complete.
 * @throws Error if a journal is corrupt or has a newer format
 */
export function readJournals(folder: string): JournalStart {
  const numbers = listJournals(folder);
  for (const number of numbers) {
    const records = readRecords(journalPath(folder, number));
    if (records.length === 0) continue;
    const [snapshot, ...changes] = records as [JournalStart, ...CellChanges[]];
    if ('format' in snapshot && snapshot.format !== 1)
      throw new Error(`the journal in ${folder} has a newer format: update the course`);
    const cells = changes.reduce(applyChanges, snapshot.cells);
    const saves = snapshot.saves + changes.length;
    return { life: snapshot.life, saves, cells: copyParsed(cells) as JournalStart['cells'] };
  }
  // No snapshot is intact, so data was lost unless this is a new node, which still has journal 1.
  const isNewNode =
    numbers.includes(1) &&
    numbers.every((number) => isTornFirstRecord(fs.readFileSync(journalPath(folder, number))));
  if (numbers.length > 0 && !isNewNode) throw new Error(`the journal in ${folder} is damaged`);
  return EMPTY;
}

/** Syncs a directory so that its entries are durable. Windows doesn't support or need this. */
export function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  const fd = fs.openSync(folder, 'r');
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}
