/** The subset of the `localStorage` API that we use. */
export type BrowserStorage = {
  readonly length: number;
  key(index: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
};

export type StorageProblem = 'full' | 'forbidden';

/**
 * Namespaces our keys. Storage may be shared with other `file:` pages or sites on the same origin.
 */
export const KEY_PREFIX = 'partial-failure:';

/** A test value the size of a small file. If it can't be written, storage is considered full. */
const PROBE = 'x'.repeat(4000);

/** Wraps `localStorage`. Failed writes are kept in memory and retried later. */
export class SafeStorage {
  problem: StorageProblem | undefined;
  onWrite = (): void => {};
  readonly #open: () => BrowserStorage;
  /** Pending writes, in order. A value of undefined means that the key should be removed. */
  readonly #unsaved = new Map<string, string | undefined>();

  /** @param open returns the storage, or throws if the browser blocks access to it */
  constructor(open: () => BrowserStorage) {
    this.#open = open;
    this.#try((storage) => {
      storage.setItem(`${KEY_PREFIX}probe`, PROBE);
      storage.removeItem(`${KEY_PREFIX}probe`);
    });
  }

  get(key: string): string | undefined {
    if (this.#unsaved.has(key)) return this.#unsaved.get(key);
    return this.#read((storage) => storage.getItem(KEY_PREFIX + key)) ?? undefined;
  }

  /** Lists the keys that start with `prefix`, with the prefix removed. */
  list(prefix: string): string[] {
    const stored = this.#read((storage) =>
      Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? ''),
    );
    const own = (stored ?? []).flatMap((key) =>
      key.startsWith(KEY_PREFIX) ? key.slice(KEY_PREFIX.length) : [],
    );
    return [...new Set([...own, ...this.#unsaved.keys()])]
      .filter((key) => key.startsWith(prefix) && this.get(key) !== undefined)
      .map((key) => key.slice(prefix.length))
      .toSorted();
  }

  set(key: string, value: string | undefined): void {
    this.#unsaved.delete(key);
    this.#unsaved.set(key, value);
    this.flush();
  }

  /** Removes a key immediately, then retries the pending writes, which may now fit. */
  free(key: string): void {
    this.#unsaved.delete(key);
    this.#try((storage) => storage.removeItem(KEY_PREFIX + key));
    this.flush();
  }

  /** The keys whose values are only in memory. */
  listUnsaved(): string[] {
    return [...this.#unsaved.keys()];
  }

  /** Discards a pending write. */
  cancel(key: string): void {
    this.#unsaved.delete(key);
  }

  /**
   * Retries pending writes in order. Stops at the first failure, so that a file is never
   * overwritten before its backup has been saved.
   */
  flush(): void {
    if (this.#unsaved.size > 0)
      this.#try((storage) => {
        for (const [key, value] of this.#unsaved) {
          if (value === undefined) storage.removeItem(KEY_PREFIX + key);
          else storage.setItem(KEY_PREFIX + key, value);
          this.#unsaved.delete(key);
        }
      });
    this.onWrite();
  }

  #try(write: (storage: BrowserStorage) => void): void {
    try {
      write(this.#open());
      this.problem = undefined;
    } catch (error) {
      this.problem = /quota/i.test((error as Error).name) ? 'full' : 'forbidden';
    }
  }

  #read<T>(read: (storage: BrowserStorage) => T): T | undefined {
    try {
      return read(this.#open());
    } catch {
      return undefined;
    }
  }
}
