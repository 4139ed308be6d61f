/**
 * A state-based design without tombstones. A replica sends its version vector to a random peer and
 * receives the keys that have changed since. If one side lacks a value but its vector covers the
 * value's dot, the value was removed. Otherwise it is new.
 */
import type { Env } from '#harness';
import type { Change, Key, Start } from '../../../../../labs/lab6-gossip/types.ts';

type Vector = readonly number[];
type Dot = readonly [who: number, count: number, text: string];
/** One replica's latest write to a key, and the sum of its increments. */
type Share = readonly [who: number, count: number, sum: number];
type Entry = {
  readonly key: Key;
  readonly dots: readonly Dot[];
  readonly shares: readonly Share[];
};
type Changes = { readonly vector: Vector; readonly entries: readonly Entry[] };

type Protocol = { Pull(vector: Vector): Changes };
type Cells = { vector: Vector; [slot: `slot ${number}`]: Entry };

const PULL_INTERVAL = 100;

const covers = (vector: Vector, write: Dot | Share): boolean => write[1] <= (vector[write[0]] ?? 0);

function findChanged(entries: readonly Entry[], since: Vector): Entry[] {
  const isNew = (share: Share): boolean => !covers(since, share);
  return entries.filter(({ shares }) => shares.some(isNew));
}

function merge(mine: Entry, myVector: Vector, theirs: Entry, theirVector: Vector): Entry {
  const isShared = (dot: Dot): boolean =>
    theirs.dots.some(([w, n]) => w === dot[0] && n === dot[1]);
  const newer = theirs.shares.filter((share) => !covers(myVector, share));
  return {
    key: mine.key,
    dots: [
      ...mine.dots.filter((dot) => !covers(theirVector, dot) || isShared(dot)),
      ...theirs.dots.filter((dot) => !covers(myVector, dot)),
    ],
    shares: [...mine.shares.filter(([who]) => !newer.some(([w]) => w === who)), ...newer],
  };
}

function change(entry: Entry, write: Change, me: number, count: number): Entry {
  const sum = entry.shares.find(([who]) => who === me)?.[2] ?? 0;
  const share: Share = [me, count, write.kind === 'increment' ? sum + write.by : 0];
  const shares = [...entry.shares.filter(([who]) => who !== me), share];
  if (write.kind === 'increment') return { ...entry, shares };
  const kept = entry.dots.filter(([, , text]) => write.kind !== 'put' && text !== write.value);
  const dots = write.kind === 'remove' ? kept : [...kept, [me, count, write.value] as const];
  return { key: entry.key, dots, shares };
}

/** Stores one disk cell per key. Cells are numbered, because keys can be arbitrary strings. */
class Shelf {
  vector: Vector;
  readonly entries: Entry[] = [];
  readonly #slots = new Map<Key, number>();
  readonly #disk: Env<Protocol, Cells>['disk'];

  constructor({ disk }: Env<Protocol, Cells>, size: number) {
    this.#disk = disk;
    this.vector = disk.load('vector') ?? Array.from({ length: size }, () => 0);
    for (let entry; (entry = disk.load(`slot ${this.entries.length}`));) this.#place(entry);
  }

  #place(entry: Entry): number {
    const slot = this.#slots.get(entry.key) ?? this.entries.length;
    this.#slots.set(entry.key, slot);
    this.entries[slot] = entry;
    return slot;
  }

  get(key: Key): Entry {
    return this.entries[this.#slots.get(key) ?? -1] ?? { key, dots: [], shares: [] };
  }

  store({ vector, entries }: Changes): void {
    const slots = entries.map((entry) => [`slot ${this.#place(entry)}`, entry] as const);
    this.vector = vector;
    this.#disk.save({ vector, ...Object.fromEntries(slots) });
  }

  has(vector: Vector | null): boolean {
    return vector?.every((count, who) => count <= (this.vector[who] ?? 0)) ?? true;
  }
}

export const start: Start = (env: Env<Protocol, Cells>, { replicas }) => {
  const me = replicas.indexOf(env.id);
  const peers = replicas.filter((id) => id !== env.id);
  const shelf = new Shelf(env, replicas.length);

  async function pull(): Promise<void> {
    const peer = peers[Math.floor(env.random() * peers.length)] ?? '';
    const theirs = await env.rpc.call(peer, 'Pull', shelf.vector);
    if (!theirs || shelf.has(theirs.vector)) return;
    const { vector } = shelf;
    // Filter again, since another reply may have delivered the same changes in the meantime.
    const news = findChanged(theirs.entries, vector);
    shelf.store({
      vector: vector.map((count, who) => Math.max(count, theirs.vector[who] ?? 0)),
      entries: news.map((one) => merge(shelf.get(one.key), vector, one, theirs.vector)),
    });
  }

  env.rpc.handle('Pull', (vector) => ({
    vector: shelf.vector,
    entries: findChanged(shelf.entries, vector),
  }));
  env.spawn('gossip', async () => {
    for (;;) {
      // Larger clusters need more rounds to converge, so they gossip more often.
      await env.sleep((replicas.length > 5 ? 1 : 2.5) * PULL_INTERVAL * (0.5 + env.random()));
      env.spawn('pull', pull);
    }
  });
  return {
    read({ type, key }, token) {
      if (!shelf.has(token as Vector | null)) return 'not-yet';
      const { dots, shares } = shelf.get(key);
      const texts = [...new Set(dots.map(([, , text]) => text))];
      const found = type === 'counter' ? shares.reduce((all, [, , sum]) => all + sum, 0) : texts;
      return { found, token: shelf.vector };
    },
    write(write, token) {
      if (!shelf.has(token as Vector | null)) return 'not-yet';
      const count = (shelf.vector[me] ?? 0) + 1;
      const entry = change(shelf.get(write.key), write, me, count);
      shelf.store({ vector: shelf.vector.with(me, count), entries: [entry] });
      return { token: shelf.vector };
    },
  };
};
