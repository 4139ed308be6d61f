const TICK_MS = 500;

export type AwakeTimer = { restart(): void; cancel(): void };

/**
 * Starts a timer that doesn't count time during which the machine sleeps or the process is
 * suspended. It counts interval ticks, and Node doesn't make up for missed ticks.
 * @param holdsProcess whether the timer keeps the process alive
 */
export function startAwakeTimer(ms: number, onLate: () => void, holdsProcess = false): AwakeTimer {
  let passed = 0;
  const interval = setInterval(() => {
    passed += TICK_MS;
    if (passed < ms) return;
    clearInterval(interval);
    onLate();
  }, TICK_MS);
  if (!holdsProcess) interval.unref();
  return { restart: () => void (passed = 0), cancel: () => clearInterval(interval) };
}
