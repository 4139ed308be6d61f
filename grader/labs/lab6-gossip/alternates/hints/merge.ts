/** A replica's copy of the data. */
import type { Change, Found, Key, Query, Text } from '../../../../../labs/lab6-gossip/types.ts';

/** How many writes of each origin a replica has, in the order of `replicas`. */
export type Vector = readonly number[];

export type Write = {
  /** An index into `replicas`. */
  readonly origin: number;
  /** Starts at 1 for each origin. */
  readonly sequence: number;
  /** The origin's vector just before the write. */
  readonly before: Vector;
  readonly change: Change;
};

type Entry = { readonly write: Write; readonly value: Text };

function covers(later: Entry, earlier: Entry): boolean {
  return (later.write.before[earlier.write.origin] ?? 0) >= earlier.write.sequence;
}

function append(entries: Map<Key, Entry[]>, key: Key, entry: Entry): void {
  if (!entries.has(key)) entries.set(key, []);
  entries.get(key)?.push(entry);
}

function distinctValues(entries: readonly Entry[]): Text[] {
  return [...new Set(entries.map((entry) => entry.value))];
}

export class Copy {
  private readonly adds = new Map<Key, Entry[]>();
  private readonly removes = new Map<Key, Entry[]>();
  private readonly sums = new Map<Key, number>();
  private readonly puts = new Map<Key, Entry[]>();

  find({ type, key }: Query): Found {
    if (type === 'cart') return this.readCart(key);
    if (type === 'counter') return this.sums.get(key) ?? 0;
    return this.readRegister(key);
  }

  make(write: Write): void {
    const { change } = write;
    if (change.kind === 'increment') {
      this.sums.set(change.key, (this.sums.get(change.key) ?? 0) + change.by);
      return;
    }
    const entries = { add: this.adds, remove: this.removes, put: this.puts }[change.kind];
    append(entries, change.key, { write, value: change.value });
  }

  private readCart(key: Key): Text[] {
    const removes = this.removes.get(key) ?? [];
    const isRemoved = (add: Entry): boolean =>
      removes.some((remove) => remove.value === add.value && covers(remove, add));
    return distinctValues((this.adds.get(key) ?? []).filter((add) => !isRemoved(add)));
  }

  private readRegister(key: Key): Text[] {
    const puts = this.puts.get(key) ?? [];
    return distinctValues(puts.filter((put) => !puts.some((other) => covers(other, put))));
  }
}
