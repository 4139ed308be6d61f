/**
 * Calls `work` on each item in order, with at most `atOnce` calls in progress. To vary the limit,
 * pass a function as `atOnce`. It's reevaluated whenever an item finishes.
 */
export async function runConcurrently<T>(
  items: readonly T[],
  atOnce: number | (() => number),
  work: (item: T) => Promise<void>,
): Promise<void> {
  const getLimit = typeof atOnce === 'number' ? (): number => atOnce : atOnce;
  let [next, running] = [0, 0];
  await new Promise<void>((resolve, reject) => {
    const run = async (item: T): Promise<void> => {
      running++;
      await work(item);
      running--;
      startMore();
    };
    const startMore = (): void => {
      while (next < items.length && running < getLimit()) run(items[next++] as T).catch(reject);
      if (running === 0) resolve();
    };
    startMore();
  });
}
