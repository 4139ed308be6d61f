const TICK_MS = 500;

export type AwakeTimer = { restart(): void; cancel(): void };

/**
 * A timer that counts only the time in which this process runs. The clock goes on while a laptop
 * sleeps or a process is paused, but the ticks that were missed are not made up for.
 * @param holdsProcess the process does not end while this timer runs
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
