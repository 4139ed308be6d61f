import { performance } from 'node:perf_hooks';
import type { Millis } from '../env.ts';

/** The longest delay that Node supports. Longer timers fire immediately. */
const MAX_TIMER: Millis = 2 ** 31 - 1;

/** How often to check for event loop stalls, and the delay on the node's clock that is one. */
const CHECK_INTERVAL: Millis = 50;
const MAX_DELAY: Millis = 100;

function readCpuTime(): Millis {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/**
 * Reads a monotonic clock that all processes on this machine share. This keeps sends ordered before
 * their deliveries when the traces of several nodes are merged.
 */
export const readSharedClock = (): Millis => Number(process.hrtime.bigint() / 1000n) / 1000;

/**
 * A real node's clock and timers. They can be slowed down to give the program more time on a busy
 * machine, without the program noticing.
 */
export class Timers {
  readonly #slowdown: number;
  readonly #startedAt = performance.now();
  #isRunning = true;
  #watch: NodeJS.Timeout | undefined;

  constructor(slowdown: number) {
    this.#slowdown = slowdown;
  }

  /** Calls `onDelay` whenever the event loop stalls. The process's own work doesn't count. */
  watchDelays(onDelay: (ms: Millis) => void): void {
    let lastTurn = performance.now();
    let lastCpuTime = readCpuTime();
    this.#watch = setInterval(() => {
      const now = performance.now();
      const cpuTime = readCpuTime();
      const delay = now - lastTurn - CHECK_INTERVAL - (cpuTime - lastCpuTime);
      lastTurn = now;
      lastCpuTime = cpuTime;
      if (delay > MAX_DELAY * this.#slowdown) onDelay(Math.round(delay));
    }, CHECK_INTERVAL).unref();
  }

  now(): Millis {
    return (performance.now() - this.#startedAt) / this.#slowdown;
  }

  /** Calls `act` after at least `ms`. Rechecks the time, since Node's timers can fire early. */
  schedule(ms: Millis, act: () => void): void {
    const due = performance.now() + ms * this.#slowdown;
    const fireIfDue = (): void => {
      if (!this.#isRunning) return;
      const rest = due - performance.now();
      if (rest > 0) setTimeout(fireIfDue, Math.min(Math.ceil(rest), MAX_TIMER)).unref();
      else act();
    };
    // Run after events that have already arrived, as in the simulator.
    setImmediate(fireIfDue);
  }

  stop(): void {
    this.#isRunning = false;
    clearInterval(this.#watch);
  }
}
