/** Each export is a global of the program. */
import { findEnv } from './life.ts';

type Callback = (...args: unknown[]) => void;

/** A loop of `setImmediate` must let the time pass, as it does on Node. */
const IMMEDIATE_MS = 0.1;

class Timeout {
  /** A sleep cannot be cancelled. One that has an older number does nothing. */
  #number = 0;
  #isClosed = false;
  readonly #plan: { act: () => void; ms: number; repeats: boolean };

  constructor(act: () => void, ms: number, repeats = false) {
    this.#plan = { act, ms, repeats };
    this.refresh();
  }

  refresh(): this {
    const [env, number, { act, ms, repeats }] = [findEnv(), ++this.#number, this.#plan];
    const isDue = (): boolean => number === this.#number && !this.#isClosed;
    env.spawn('timer', async () => {
      do {
        await env.sleep(ms);
        if (isDue()) act.call(this);
      } while (repeats && isDue());
    });
    return this;
  }

  close = (): this => ((this.#isClosed = true), this);
  ref = (): this => this;
  unref = (): this => this;
  hasRef = (): boolean => true;
}

/** Node takes whole milliseconds, and 1 for a time that is too short or too long. */
const toDelay = (ms: unknown): number =>
  Number(ms) >= 1 && Number(ms) < 2 ** 31 ? Math.trunc(Number(ms)) : 1;

export const setTimeout = (act: Callback, ms?: number, ...args: unknown[]): Timeout =>
  new Timeout(() => act(...args), toDelay(ms));
export const setInterval = (act: Callback, ms?: number, ...args: unknown[]): Timeout =>
  new Timeout(() => act(...args), toDelay(ms), true);
export const setImmediate = (act: Callback, ...args: unknown[]): Timeout =>
  new Timeout(() => act(...args), IMMEDIATE_MS);
export const clearTimeout = (timer: unknown): void =>
  void (timer instanceof Timeout && timer.close());
export { clearTimeout as clearInterval, clearTimeout as clearImmediate };
export const queueMicrotask = (act: () => void): void => void Promise.resolve().then(() => act());
