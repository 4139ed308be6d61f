/**
 * A replica's data.
 *
 * A write depends only on what its *session* had seen and on earlier writes from its origin, not on
 * everything that its replica had. A put or remove can therefore arrive before the writes that it
 * supersedes, so it leaves a vector behind that cancels them when they arrive.
 */
import type { Change, Found, Key, Query, Text } from '../../../../../labs/lab6-gossip/types.ts';
import { covers, join, prefix, type Vector } from './vector.ts';

export type Write = {
  /** The index of the originating replica. `number` counts that replica's writes from 1. */
  readonly origin: number;
  readonly number: number;
  readonly change: Change;
  /** The write's dependencies, from its session's token. */
  readonly needs: Vector;
  /** For a put or remove, the writes to this key that its replica had seen. Otherwise empty. */
  readonly ends: Vector;
};

type Entry = { readonly origin: number; readonly number: number; readonly value: Text };

/** Entries that are superseded together: a register's puts, or the adds of one item to a cart. */
type Slot = { live: Entry[]; ended: Vector };

type Shelf = { writes: Vector; sum: number; readonly slots: Map<Text, Slot> };

export class Copy {
  private readonly shelves = new Map<Key, Shelf>();
  private taken: Vector = [];

  /** The writes that have been applied, and so are visible to reads. */
  get have(): Vector {
    return this.taken;
  }

  find({ type, key }: Query): Found {
    const shelf = this.shelves.get(key);
    if (type === 'counter') return shelf?.sum ?? 0;
    const entries = [...(shelf?.slots.values() ?? [])].flatMap((slot) => slot.live);
    return [...new Set(entries.map((entry) => entry.value))];
  }

  /** Returns the smallest vector that covers all writes to this key. */
  writesOn(key: Key): Vector {
    return this.shelves.get(key)?.writes ?? [];
  }

  /** Builds the next write from `origin`, without applying it. */
  draft(origin: number, change: Change, needs: Vector): Write {
    const isEnding = change.kind === 'put' || change.kind === 'remove';
    const ends = isEnding ? this.writesOn(change.key) : [];
    return { origin, number: (this.taken[origin] ?? 0) + 1, change, needs, ends };
  }

  isReadyFor({ origin, number, needs }: Write): boolean {
    return number === (this.taken[origin] ?? 0) + 1 && covers(this.taken, needs);
  }

  /** Applies a write. Call `isReadyFor` first. */
  take({ origin, number, change, ends }: Write): void {
    const shelf: Shelf = this.shelves.get(change.key) ?? { writes: [], sum: 0, slots: new Map() };
    this.shelves.set(change.key, shelf);
    shelf.writes = join(shelf.writes, prefix(origin, number));
    this.taken = join(this.taken, shelf.writes);
    if (change.kind === 'increment') {
      shelf.sum += change.by;
      return;
    }
    const name = change.kind === 'put' ? '' : change.value;
    const slot: Slot = shelf.slots.get(name) ?? { live: [], ended: [] };
    shelf.slots.set(name, slot);
    if (change.kind !== 'remove') slot.live.push({ origin, number, value: change.value });
    slot.ended = join(slot.ended, ends);
    slot.live = slot.live.filter((entry) => entry.number > (slot.ended[entry.origin] ?? 0));
  }
}
