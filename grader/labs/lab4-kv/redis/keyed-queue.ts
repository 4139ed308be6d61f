/** Runs tasks with the same key one at a time, in order. Tasks with different keys may overlap. */
export class KeyedQueue<K> {
  /** Settles when the key's last task has ended. */
  readonly #tails = new Map<K, Promise<unknown>>();

  run<Result>(key: K, task: () => Promise<Result>): Promise<Result> {
    return this.runOnAll([key], task);
  }

  /** Joins the queues of all the keys at once, so that tasks can't deadlock. */
  async runOnAll<Result>(keys: readonly K[], task: () => Promise<Result>): Promise<Result> {
    const earlier = keys.flatMap((key) => this.#tails.get(key) ?? []);
    const result = earlier.length > 0 ? Promise.allSettled(earlier).then(task) : task();
    for (const key of keys) this.#tails.set(key, result);
    try {
      return await result;
    } finally {
      for (const key of keys) if (this.#tails.get(key) === result) this.#tails.delete(key);
    }
  }
}
