import { mixBits } from '../data/random.ts';

/**
 * A hash set of search configurations (a state, plus which operations are linearized), each a row
 * of `width` integers. One typed array holds all rows, to avoid allocating an object for each.
 */
export class ConfigurationSet {
  readonly #width: number;
  #rows: Int32Array;
  /** An open-addressing table of 1-based row numbers, where 0 marks an empty slot. */
  #table = new Int32Array(64);
  #count = 0;

  constructor(width: number) {
    this.#width = width;
    this.#rows = new Int32Array(32 * width);
  }

  get size(): number {
    return this.#count;
  }

  has(row: Int32Array): boolean {
    return this.#table[this.#findSlot(row)] !== 0;
  }

  add(row: Int32Array): void {
    const slot = this.#findSlot(row);
    if (this.#table[slot] !== 0) return;
    if ((this.#count + 1) * this.#width > this.#rows.length) {
      const rows = new Int32Array(2 * this.#rows.length);
      rows.set(this.#rows);
      this.#rows = rows;
    }
    this.#rows.set(row, this.#count * this.#width);
    this.#table[slot] = ++this.#count;
    if (2 * this.#count > this.#table.length) this.#growTable();
  }

  /** Returns the row's slot in the table, or the empty slot where it would be inserted. */
  #findSlot(row: Int32Array): number {
    const mask = this.#table.length - 1;
    let slot = this.#hash(row, 0) & mask;
    for (;;) {
      const entry = this.#table[slot] as number;
      if (entry === 0 || this.#equalsRow(entry - 1, row)) return slot;
      slot = (slot + 1) & mask;
    }
  }

  #equalsRow(index: number, row: Int32Array): boolean {
    const start = index * this.#width;
    for (let i = 0; i < this.#width; i++) if (this.#rows[start + i] !== row[i]) return false;
    return true;
  }

  #hash(numbers: Int32Array, start: number): number {
    let hash = 0;
    for (let i = 0; i < this.#width; i++)
      hash = mixBits(Math.imul(hash, 0x9e3779b1) ^ (numbers[start + i] as number));
    return hash;
  }

  #growTable(): void {
    const table = new Int32Array(2 * this.#table.length);
    const mask = table.length - 1;
    for (let index = 0; index < this.#count; index++) {
      let slot = this.#hash(this.#rows, index * this.#width) & mask;
      while (table[slot] !== 0) slot = (slot + 1) & mask;
      table[slot] = index + 1;
    }
    this.#table = table;
  }
}
