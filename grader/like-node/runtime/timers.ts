/** Node's timer functions, implemented with `env.sleep`. Each export becomes a global. */
import { findEnv } from './life.ts';

type Callback = (...args: unknown[]) => void;

/** Nonzero so that time advances during a `setImmediate` loop, as it does in Node. */
const IMMEDIATE_MS = 0.1;

/**
 * Pending callbacks by delay, oldest first. Node fires timers of equal delay in order, but the
 * simulator ends simultaneous sleeps in random order. So whichever sleep ends runs the oldest
 * callback in its queue. A callback returns true to run again.
 */
const queues = new Map<number, (() => boolean)[]>();

function schedule(ms: number, callback: () => boolean): void {
  const [env, queue] = [findEnv(), queues.get(ms) ?? []];
  queues.set(ms, queue);
  env.spawn('timer', async () => {
    let next: typeof callback | undefined = callback;
    do {
      queue.push(next);
      await env.sleep(ms);
      next = queue.shift();
    } while (next?.());
    if (queue.length === 0) queues.delete(ms);
  });
}

/** Pending timers by ID, for `clearTimeout(id)`. A timer is added when its ID is requested. */
const byId = new Map<string, Timeout>();
let lastId = 0;

class Timeout {
  readonly #id = ++lastId;
  /** Incremented by `refresh`. Sleeps can't be canceled, so stale ones are ignored instead. */
  #generation = 0;
  #isClosed = false;
  #hasRef = true;
  readonly #config: { fn: Callback; args: unknown[]; ms: number; repeats: boolean };

  constructor(fn: Callback, args: unknown[], ms: number, repeats = false) {
    this.#config = { fn, args, ms, repeats };
    this.refresh();
  }

  refresh(): this {
    const [generation, { fn, args, ms, repeats }] = [++this.#generation, this.#config];
    const isDue = (): boolean => generation === this.#generation && !this.#isClosed;
    schedule(ms, () => {
      if (isDue()) fn.apply(this, args);
      if (this.#isClosed || (isDue() && !repeats)) byId.delete(String(this.#id));
      return repeats && isDue();
    });
    return this;
  }

  close = (): this => ((this.#isClosed = true), this);
  ref = (): this => ((this.#hasRef = true), this);
  unref = (): this => ((this.#hasRef = false), this);
  hasRef = (): boolean => this.#hasRef;

  /** Also handles `+timer`. `Symbol.toPrimitive` isn't available yet when this module loads. */
  toString(): string {
    byId.set(String(this.#id), this);
    return String(this.#id);
  }
}

/** Like Node, truncates a delay to whole milliseconds, and uses 1 if it's out of range. */
const toDelay = (ms: unknown): number =>
  Number(ms) >= 1 && Number(ms) < 2 ** 31 ? Math.trunc(Number(ms)) : 1;

export const setTimeout = (fn: Callback, ms?: number, ...args: unknown[]): Timeout =>
  new Timeout(fn, args, toDelay(ms));
export const setInterval = (fn: Callback, ms?: number, ...args: unknown[]): Timeout =>
  new Timeout(fn, args, toDelay(ms), true);
export const setImmediate = (fn: Callback, ...args: unknown[]): Timeout =>
  new Timeout(fn, args, IMMEDIATE_MS);
export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string') byId.get(`${timer}`)?.close();
}
export { clearTimeout as clearInterval, clearTimeout as clearImmediate };
export const queueMicrotask = (fn: () => void): void => void Promise.resolve().then(() => fn());
