import type { StoreOperation, StoreValue } from '#harness';
import { execute } from './brute-force.ts';

type Entry = {
  readonly id: number;
  readonly operation: StoreOperation;
  /** For a call entry, the matching return entry. */
  readonly match: Entry | undefined;
  next: Entry | undefined;
  previous: Entry | undefined;
};

/** Builds a doubly linked list of calls and returns in time order, with a sentinel head. */
function createList(history: readonly StoreOperation[]): Entry {
  const entries = history.flatMap((operation, id) => {
    const blank = { id, operation, next: undefined, previous: undefined };
    const end: Entry = { ...blank, match: undefined };
    const start: Entry = { ...blank, match: end };
    return [
      { entry: start, time: operation.call, kind: 0 },
      { entry: end, time: operation.return, kind: 1 },
    ];
  });
  entries.sort((a, b) => (a.time === b.time ? a.kind - b.kind : a.time < b.time ? -1 : 1));
  const head = { next: undefined, previous: undefined } as unknown as Entry;
  let last = head;
  for (const { entry } of entries) {
    last.next = entry;
    entry.previous = last;
    last = entry;
  }
  return head;
}

function lift(entry: Entry): void {
  for (const one of [entry, entry.match as Entry]) {
    (one.previous as Entry).next = one.next;
    if (one.next) one.next.previous = one.previous;
  }
}

function unlift(entry: Entry): void {
  for (const one of [entry.match as Entry, entry]) {
    (one.previous as Entry).next = one;
    if (one.next) one.next.previous = one;
  }
}

/**
 * The standard linearizability search for a single key: Wing & Gong (1993), with Lowe's (2017)
 * cache and no other optimizations. It is the baseline for benchmarking our checker.
 */
export function runPlainSearch(history: readonly StoreOperation[]): boolean {
  const head = createList(history);
  const placed = new Uint32Array(Math.ceil(history.length / 32));
  const cache = new Set<string>();
  const calls: { entry: Entry; state: StoreValue }[] = [];
  let state: StoreValue = null;
  const flip = (id: number): void => {
    placed[id >>> 5] = (placed[id >>> 5] as number) ^ (1 << (id & 31));
  };
  let entry = head.next;
  while (head.next) {
    if (entry?.match) {
      const next = execute(state, entry.operation);
      if (next !== undefined) {
        flip(entry.id);
        const order = String.fromCharCode(...new Uint16Array(placed.buffer));
        const configuration = `${order}${next === null ? 0 : 1}${next}`;
        if (!cache.has(configuration)) {
          cache.add(configuration);
          calls.push({ entry, state });
          state = next;
          lift(entry);
          entry = head.next;
          continue;
        }
        flip(entry.id);
      }
      entry = entry.next;
    } else {
      const last = calls.pop();
      if (!last) return false;
      ({ state } = last);
      flip(last.entry.id);
      unlift(last.entry);
      entry = last.entry.next;
    }
  }
  return true;
}
