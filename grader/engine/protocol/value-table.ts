import type { Plain } from '#harness';
import { MAX_ITEMS, NOT_RECORDED, type StoredValue } from './memory.ts';

const KINDS = ['list', 'set', 'map', 'object'] as const;
const MAX_TEXT_LENGTH = 400;

export type Shape = {
  readonly kind: (typeof KINDS)[number] | 'leaf';
  /** The object's type, or all of a leaf's text. */
  readonly label: string;
  /** How many items are left out before the children. */
  readonly skipped: number;
};

/** A copy of a program's value. Two values from the same table are equal only if identical. */
export type Value = Shape & {
  readonly id: number;
  /** By field name, by a map's key, or by a position such as `[3]`. */
  readonly children: ReadonlyMap<string, Value>;
};

const NO_CHILDREN: ReadonlyMap<string, Value> = new Map();

const hasNames = (kind: Shape['kind']): boolean => kind === 'map' || kind === 'object';

/** Quotes a string. A very long one loses its middle, and says so. */
export function quoteText(text: string): string {
  if (text.length <= MAX_TEXT_LENGTH) return JSON.stringify(text);
  const half = MAX_TEXT_LENGTH / 2;
  const ends = JSON.stringify(`${text.slice(0, half)}…${text.slice(-half)}`);
  return `${ends} (${text.length} characters)`;
}

/**
 * Stores each distinct value once, so that a copy of a node's memory costs only what has changed.
 * A leaf is stored as its text, and any other value as [kind, label, skipped, ...children]. In a
 * map or an object, each child follows its name. Labels, names and children are earlier indexes.
 */
export class ValueTable {
  readonly values: StoredValue[];
  readonly #texts = new Map<string, number>();
  readonly #trees = new Map<string, number>();
  readonly #plain = new WeakMap<object, number>();
  readonly #read = new Map<number, Value>();

  /** @param values another table's values, for reading */
  constructor(values: readonly StoredValue[] = []) {
    this.values = [...values];
  }

  #add(known: Map<string, number>, key: string, value: StoredValue): number {
    let id = known.get(key);
    if (id === undefined) known.set(key, (id = this.values.push(value) - 1));
    return id;
  }

  addLeaf(text: string): number {
    return this.#add(this.#texts, text, text);
  }

  add(shape: Shape, children: readonly (readonly [name: string, id: number])[]): number {
    const { kind, label, skipped } = shape;
    if (kind === 'leaf') return this.addLeaf(label);
    const tree = [KINDS.indexOf(kind), this.addLeaf(label), skipped];
    for (const [name, id] of children) {
      if (hasNames(kind)) tree.push(this.addLeaf(name));
      tree.push(id);
    }
    return this.#add(this.#trees, tree.join(), tree);
  }

  /** Adds plain data that will never change, such as what a node saved. */
  addPlain(data: Plain): number {
    if (typeof data === 'string') return this.addLeaf(quoteText(data));
    if (typeof data !== 'object' || data === null) return this.addLeaf(String(data));
    const known = this.#plain.get(data);
    if (known !== undefined) return known;

    const entries = Object.entries(data) as [string, Plain][];
    const skipped = Math.max(0, entries.length - MAX_ITEMS);
    const id = this.add(
      { kind: Array.isArray(data) ? 'list' : 'object', label: '', skipped },
      entries.slice(skipped).map(([name, child]) => [name, this.addPlain(child)]),
    );
    this.#plain.set(data, id);
    return id;
  }

  read(id: number): Value {
    const value = this.#read.get(id) ?? this.#decode(id);
    this.#read.set(id, value);
    return value;
  }

  #decode(id: number): Value {
    const stored = this.values[id] ?? NOT_RECORDED;
    if (typeof stored === 'string')
      return { id, kind: 'leaf', label: stored, skipped: 0, children: NO_CHILDREN };

    // The table comes from a sandbox, so don't trust it to be free of cycles.
    const readEarlier = (other = -1): Value => this.read(other < id ? other : -1);
    const [kindIndex = 0, label, skipped = 0, ...rest] = stored;
    const kind = KINDS[kindIndex] ?? 'object';
    const children = new Map<string, Value>();
    for (let i = 0; i < rest.length; i++) {
      const name = hasNames(kind) ? readEarlier(rest[i++]).label : `[${skipped + i}]`;
      let unique = name;
      for (let count = 2; children.has(unique); count++) unique = `${name} #${count}`;
      children.set(unique, readEarlier(rest[i]));
    }
    return { id, kind, label: readEarlier(label).label, skipped, children };
  }
}
