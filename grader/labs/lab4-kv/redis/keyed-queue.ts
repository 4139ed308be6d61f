/** Runs tasks with the same key one at a time, in order. Tasks with different keys may overlap. */
export class KeyedQueue<K> {
  /** Settles when the key's last task has ended. */
  readonly #tails = new Map<K, Promise<unknown>>();

  async run<Result>(key: K, task: () => Promise<Result>): Promise<Result> {
    const result = this.#tails.get(key)?.then(task, task) ?? task();
    this.#tails.set(key, result);
    try {
      return await result;
    } finally {
      if (this.#tails.get(key) === result) this.#tails.delete(key);
    }
  }
}
