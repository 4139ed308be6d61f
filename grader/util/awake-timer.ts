const TICK_MS = 500;

export type AwakeTimer = { restart(): void; cancel(): void };

/**
 * Starts a timer that doesn't count time during which the machine sleeps or the process is
 * suspended. It counts interval ticks, and Node doesn't make up for missed ticks.
 * @param keepsAlive whether the timer keeps the process alive
 */
export function startAwakeTimer(ms: number, onTimeout: () => void, keepsAlive = false): AwakeTimer {
  let elapsedMs = 0;
  const interval = setInterval(() => {
    elapsedMs += TICK_MS;
    if (elapsedMs < ms) return;
    clearInterval(interval);
    onTimeout();
  }, TICK_MS);
  if (!keepsAlive) interval.unref();
  return { restart: () => void (elapsedMs = 0), cancel: () => clearInterval(interval) };
}
