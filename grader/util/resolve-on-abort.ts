/** One promise per signal, so that a long-lived signal doesn't accumulate listeners. */
const aborts = new WeakMap<AbortSignal, Promise<unknown>>();

/** Resolves with `value` when the signal is aborted. Race it against work that may take long. */
export function resolveOnAbort<T>(signal: AbortSignal | undefined, value: T): Promise<T> {
  if (!signal) return new Promise(() => {});
  if (signal.aborted) return Promise.resolve(value);
  const aborted =
    aborts.get(signal) ??
    new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
  aborts.set(signal, aborted);
  return aborted.then(() => value);
}
