/**
 * A store with transactions holds each value with a unique stamp, which clients never see. The
 * `tx/…` rules need unique values to tell which write a read saw, and WATCH needs them to notice a
 * value that has changed back.
 *
 *     100@f30384.17             the value 100
 *     f30384.18                 a deleted key
 *     100@f30384.17+f30384.19   the value 100, which a later transaction has relied on
 */
import { randomBytes } from 'node:crypto';
import type { Value } from '../../../../labs/lab4-kv/types.ts';

/** Returns the value that a client sees. */
export const removeStamp = (stored: Value): Value => /^(.*)@/s.exec(stored ?? '')?.[1] ?? null;

/** Returns a string that changes whenever a client writes the key, and only then. */
export const identifyWrite = (stored: Value): string => (stored ?? '').replace(/\+[\w.]+$/, '');

export class Stamps {
  /** Keeps the stamps apart from those of earlier runs on the same data. */
  readonly #run = randomBytes(3).toString('hex');
  #count = 0;

  /** Returns what to store for a client's write. */
  stamp(value: Value): string {
    return value === null ? this.#next() : `${value}@${this.#next()}`;
  }

  /** Returns a unique replacement for a stored value, which doesn't count as a client's write. */
  renew(stored: Value): string {
    return `${identifyWrite(stored)}+${this.#next()}`;
  }

  #next(): string {
    return `${this.#run}.${++this.#count}`;
  }
}
