import fs from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import type { PackedCells } from '../world/env-arguments.ts';
import type { Millis, Plain } from '../env.ts';
import { findDelta, type CellChanges } from './delta.ts';
import {
  encodeRecord,
  journalPath,
  listJournals,
  readJournals,
  syncFolder,
} from './journal-file.ts';

/** A journal is compacted when it grows to this multiple of its initial snapshot's size. */
const MAX_GROWTH = 4;
/** Journals smaller than this many bytes are never compacted. */
const MIN_REWRITE = 1_000_000;

export type JournalOptions = {
  readonly folder: string;
  /** An artificial delay before each commit, to simulate a slow disk. */
  readonly latency?: Millis;
  /** Called before saves are written. */
  readonly onCommit: () => void;
  /** Called after each commit with the total number of durable saves. */
  readonly onDurable: (saves: number) => void;
  /** Called on an I/O error. The disk's contents are then unknown, so the node must stop. */
  readonly onFailure: (error: Error) => void;
};

/**
 * A real node's disk, implemented as an append-only journal. Each save is one record, so it is
 * atomic. Saves made during a write are batched into the next fsync (group commit).
 */
export class Journal {
  /** The node's incarnation number, from 1. It is durable before the node does anything. */
  readonly life: number;
  /** The total number of saves started, across restarts. */
  saves: number;
  /** The current *cells* (keys on disk), including saves that aren't durable yet. */
  cells: { readonly [cell: string]: Plain };
  /** When true, the disk stops writing, so later saves are lost when the node stops. */
  hangs = false;
  readonly #options: JournalOptions;
  #fileNumber: number;
  #file: number;
  #bytes = 0;
  #snapshotBytes = 0;
  #staged: Buffer[] = [];
  #committing: Promise<void> | undefined;

  /** Recovers the saved state. @throws Error if the disk can't be read or written */
  constructor(options: JournalOptions) {
    this.#options = options;
    const { folder } = options;
    fs.mkdirSync(folder, { recursive: true });
    const { life, saves, cells } = readJournals(folder);
    this.life = life + 1;
    this.saves = saves;
    this.cells = cells;
    this.#fileNumber = listJournals(folder)[0] ?? 0;
    this.#file = this.#startFile();
  }

  /** Starts a new journal with a snapshot of all cells, and deletes the older journals. */
  #startFile(): number {
    const { folder } = this.#options;
    const older = listJournals(folder);
    const { life, saves, cells } = this;
    const record = encodeRecord({ life, saves, cells });
    const file = fs.openSync(journalPath(folder, ++this.#fileNumber), 'wx');
    fs.writeFileSync(file, record);
    fs.fsyncSync(file);
    syncFolder(folder);
    for (const number of older) fs.rmSync(journalPath(folder, number), { force: true });
    this.#bytes = this.#snapshotBytes = record.length;
    return file;
  }

  /** Queues a save and returns its changes. `onDurable` reports when it is durable. */
  save(entries: PackedCells): CellChanges {
    const changes: Record<string, CellChanges[string]> = {};
    const cells: Record<string, Plain> = { ...this.cells };
    for (const [cell, packed] of entries) {
      changes[cell] = packed ? findDelta(cells[cell], packed.value) : null;
      if (packed) cells[cell] = packed.value;
      else delete cells[cell];
    }
    this.cells = cells;
    this.saves++;
    this.#staged.push(encodeRecord(changes));
    this.#committing ??= this.#commitAll();
    return changes;
  }

  /** Whether saves are waiting on a hung disk. */
  get isStuck(): boolean {
    return this.hangs && this.#staged.length > 0 && !this.#committing;
  }

  /** Waits for any write in progress, then closes the file. */
  async close(): Promise<void> {
    await this.#committing;
    fs.closeSync(this.#file);
  }

  async #commitAll(): Promise<void> {
    try {
      // Batch all the saves from this turn of the event loop.
      await new Promise(setImmediate);
      while (this.#staged.length > 0) {
        if (this.#options.latency) await wait(this.#options.latency);
        if (this.hangs) break;
        await this.#commit();
      }
      this.#committing = undefined;
    } catch (error) {
      // Don't retry: after a failed fsync, the next may succeed without having written the data.
      this.#options.onFailure(error as Error);
    }
  }

  async #commit(): Promise<void> {
    const { saves } = this;
    const records = Buffer.concat(this.#staged);
    this.#staged = [];
    this.#options.onCommit();
    const shouldCompact = this.#bytes > Math.max(MIN_REWRITE, MAX_GROWTH * this.#snapshotBytes);
    if (shouldCompact) {
      fs.closeSync(this.#file);
      this.#file = this.#startFile();
    } else {
      await append(this.#file, records);
      this.#bytes += records.length;
    }
    this.#options.onDurable(saves);
  }
}

/**
 * Appends and syncs. Only the sync is asynchronous, so that the node keeps running. Writing to the
 * page cache takes less time than handing that job to another thread.
 */
const append = (file: number, bytes: Buffer): Promise<void> =>
  new Promise((resolve, reject) => {
    fs.writeFileSync(file, bytes);
    fs.fdatasync(file, (error) => (error ? reject(error) : resolve()));
  });
