import fs from 'node:fs';
import path from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import type { Millis, Plain } from '../env.ts';
import type { Cells, EventOf, TraceEvent } from '../world/trace.ts';
import { applyChanges, type CellChanges } from './delta.ts';
import { TRACE_FILE, type TraceLine } from './trace-writer.ts';

const CHUNK_BYTES = 65_536;

type StagedSave = {
  readonly at: Millis;
  readonly changes: CellChanges;
  readonly saveEvent?: EventOf<'save'>;
};

/**
 * Converts a real node's `TraceLine`s to simulator events. It expands deltas to full cell values,
 * and adds `torn` (interrupted save) and `crash` events where the process was killed.
 */
class TraceReader {
  /** The events that haven't been taken yet. */
  readonly events: TraceEvent[] = [];
  #lastTakenAt: Millis = 0;
  #cells: { readonly [cell: string]: Plain } = {};
  /** Saves that the program has made but the trace hasn't yet marked as durable, by save index. */
  readonly #staged = new Map<number, StagedSave>();
  /** Events that are waiting for a save to become durable, in order. */
  #held: Extract<TraceLine, { type: 'held' }>[] = [];
  /** The `start` event of the incarnation being read. */
  #running: EventOf<'start'> | undefined;

  /** Removes and returns the events that have been read so far. */
  take(): TraceEvent[] {
    this.#lastTakenAt = this.events.at(-1)?.at ?? this.#lastTakenAt;
    return this.events.splice(0);
  }

  read(line: TraceLine): void {
    switch (line.type) {
      case 'disk':
        return this.#recordCrash(line.saves);
      case 'staged':
        return void this.#staged.set(line.save, { at: line.at, changes: line.changes });
      case 'held':
        return void this.#held.push(line);
      case 'save':
        return this.#beginSave(line);
      case 'durable': {
        const cells = this.#applySave(line.save);
        return void this.events.push({ ...line, cells });
      }
      case 'start':
        this.#running = line;
        break;
      case 'deliver':
      case 'invoke':
      case 'probe':
        // Held events are released in order, so this must be the oldest one, if any were held.
        this.#held.shift();
    }
    this.events.push(line);
  }

  #savedCells(changes: CellChanges): Cells {
    const after = applyChanges(this.#cells, changes);
    return Object.fromEntries(Object.keys(changes).map((cell) => [cell, after[cell] ?? null]));
  }

  #beginSave(line: Omit<EventOf<'save'>, 'cells'>): void {
    const { changes, at } = this.#staged.get(line.save) ?? { changes: {}, at: line.at };
    const saveEvent = { ...line, cells: this.#savedCells(changes) };
    this.#staged.set(line.save, { at, changes, saveEvent });
    this.events.push(saveEvent);
  }

  /** Applies a staged save to the disk, and returns the cells that it wrote. */
  #applySave(save: number): Cells {
    const changes = this.#staged.get(save)?.changes ?? {};
    const cells = this.#savedCells(changes);
    this.#cells = applyChanges(this.#cells, changes);
    this.#staged.delete(save);
    return cells;
  }

  /** Emits the held events that precede a save. If the save survived, those events happened. */
  #releaseHeld(save: number, at: Millis): void {
    const earlier = this.#held.filter(({ saves }) => saves <= save);
    this.#held = this.#held.slice(earlier.length);
    for (const { event } of earlier) this.events.push({ ...event, at });
  }

  /** Records the crash that ended an incarnation. `savesOnDisk` is how many saves survived. */
  #recordCrash(savesOnDisk: number): void {
    const start = this.#running;
    if (!start) return;
    // The events that led to the last saves may be missing from the trace, so date the crash after
    // the last staged save as well as the last event.
    const at = Math.max(
      this.events.at(-1)?.at ?? this.#lastTakenAt,
      ...[...this.#staged.values()].map((staged) => staged.at),
    );
    const common = { at, node: start.node, life: start.life };
    for (const [save, { saveEvent, changes }] of this.#staged) {
      const kept = save < savesOnDisk;
      if (!kept && !saveEvent) continue;
      if (kept) this.#releaseHeld(save, at);
      const cells = saveEvent?.cells ?? this.#savedCells(changes);
      if (!saveEvent) this.events.push({ ...common, type: 'save', save, cells, bytes: 0 });
      this.events.push({ ...common, type: 'torn', save, cells, kept });
      if (kept) this.#applySave(save);
    }
    this.#staged.clear();
    this.#held = [];
    this.#running = undefined;
    this.events.push({ ...common, type: 'crash' });
  }
}

/**
 * Yields one node's events in order, without loading the whole file. Timestamps are in ms on a
 * clock that the nodes share.
 * @param onRead called with the size of each chunk that has been read
 */
export function* streamTrace(
  folder: string,
  onRead: (bytes: number) => void = () => {},
): Generator<TraceEvent, void> {
  const reader = new TraceReader();
  const decoder = new StringDecoder();
  const chunk = Buffer.alloc(CHUNK_BYTES);
  const file = fs.openSync(path.join(folder, TRACE_FILE), 'r');
  try {
    // A kill may have left the last line incomplete. Its effects were never visible, so skip it.
    let incomplete = '';
    for (let bytes; (bytes = fs.readSync(file, chunk)) > 0;) {
      const lines = decoder.write(chunk.subarray(0, bytes)).split('\n');
      lines[0] = incomplete + lines[0];
      incomplete = lines.pop() ?? '';
      for (const line of lines) reader.read(JSON.parse(line) as TraceLine);
      onRead(bytes);
      yield* reader.take();
    }
  } finally {
    fs.closeSync(file);
  }
}

/** Reads all of one node's events. */
export const readTrace = (folder: string): TraceEvent[] => [...streamTrace(folder)];
