import fs from 'node:fs';
import path from 'node:path';
import type { Millis, Plain } from '../env.ts';
import type { Cells, EventOf, TraceEvent } from '../world/trace.ts';
import { applyChanges, type CellChanges } from './delta.ts';
import { TRACE_FILE, type TraceLine } from './trace-writer.ts';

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
  readonly events: TraceEvent[] = [];
  #cells: { readonly [cell: string]: Plain } = {};
  /** Saves that the program has made but the trace hasn't yet marked as durable, by save index. */
  readonly #staged = new Map<number, StagedSave>();
  /** Events that are waiting for a save to become durable, in order. */
  #held: Extract<TraceLine, { type: 'held' }>[] = [];
  /** The `start` event of the incarnation being read. */
  #running: EventOf<'start'> | undefined;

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
      this.events.at(-1)?.at ?? start.at,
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
 * Reads one node's events, in order. Timestamps are in ms since the machine booted, so they are
 * comparable between nodes.
 */
export function readTrace(folder: string): TraceEvent[] {
  const reader = new TraceReader();
  const lines = fs.readFileSync(path.join(folder, TRACE_FILE), 'utf8').split('\n');
  // Skip the last line, which a kill may have left incomplete. Its effects were never visible.
  for (const line of lines.slice(0, -1)) reader.read(JSON.parse(line) as TraceLine);
  return reader.events;
}
