/** Parts A and B. A replica's copy of the data. Only gossip.ts uses it, so change it freely. */
import type { Change, Found, Key, Query, Text } from '../../../../../labs/lab6-gossip/types.ts';

/** A version vector: how many writes a replica has from each origin, in the order of `replicas`. */
export type Vector = readonly number[];

export type Write = {
  /** The replica that got the write from a client, as an index into `replicas`. */
  readonly origin: number;
  /** Counts the origin's writes, starting at 1. */
  readonly sequence: number;
  /** The origin's vector just before the write. */
  readonly before: Vector;
  readonly change: Change;
};

type Entry = { readonly write: Write; readonly value: Text };

/** Whether the replica that made `later` had `earlier` at the time. */
function covers(later: Write, earlier: Write): boolean {
  return (later.before[earlier.origin] ?? 0) >= earlier.sequence;
}

function append(entries: Map<Key, Entry[]>, key: Key, entry: Entry): void {
  const list = entries.get(key) ?? [];
  list.push(entry);
  entries.set(key, list);
}

function listDistinctValues(entries: readonly Entry[]): Text[] {
  return [...new Set(entries.map((entry) => entry.value))];
}

export class Copy {
  private readonly adds = new Map<Key, Entry[]>();
  /** Kept forever, because an add may arrive after the remove that supersedes it. */
  private readonly removes = new Map<Key, Entry[]>();
  private readonly sums = new Map<Key, number>();
  private readonly puts = new Map<Key, Entry[]>();

  find({ type, key }: Query): Found {
    if (type === 'cart') return this.readCart(key);
    if (type === 'counter') return this.sums.get(key) ?? 0;
    return this.readRegister(key);
  }

  private readCart(key: Key): Text[] {
    const adds = this.adds.get(key) ?? [];
    const removes = this.removes.get(key) ?? [];
    const isRemoved = (add: Entry): boolean =>
      removes.some((remove) => remove.value === add.value && covers(remove.write, add.write));
    return listDistinctValues(adds.filter((add) => !isRemoved(add)));
  }

  private readRegister(key: Key): Text[] {
    const puts = this.puts.get(key) ?? [];
    const isSuperseded = (put: Entry): boolean =>
      puts.some((other) => covers(other.write, put.write));
    return listDistinctValues(puts.filter((put) => !isSuperseded(put)));
  }

  /** Applies a write, whether it came from a client or from another replica. */
  make(write: Write): void {
    const { change } = write;
    if (change.kind === 'increment') return this.increment(change.key, change.by);
    const entry = { write, value: change.value };
    if (change.kind === 'put') return append(this.puts, change.key, entry);
    if (change.kind === 'add') return append(this.adds, change.key, entry);
    return append(this.removes, change.key, entry);
  }

  /** Not idempotent: the log must filter out duplicates. */
  private increment(key: Key, by: number): void {
    this.sums.set(key, (this.sums.get(key) ?? 0) + by);
  }
}
