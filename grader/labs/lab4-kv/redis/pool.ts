/** A pool of resources, each of which is used by one task at a time. */
export class Pool<T> {
  readonly #free: T[];
  readonly #waiting: ((item: T) => void)[] = [];

  constructor(items: readonly T[]) {
    this.#free = [...items];
  }

  /** Runs `task` as soon as an item is free, preferring the most recently used item. */
  async use<Result>(task: (item: T) => Promise<Result>): Promise<Result> {
    const item = this.#free.pop() ?? (await new Promise<T>((take) => this.#waiting.push(take)));
    try {
      return await task(item);
    } finally {
      const next = this.#waiting.shift();
      if (next) next(item);
      else this.#free.push(item);
    }
  }
}
