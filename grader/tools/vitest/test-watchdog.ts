import inspector from 'node:inspector';
import path from 'node:path';
import { isMainThread, Worker } from 'node:worker_threads';
import { ROOT } from '../../course/paths.ts';

const THREAD_FILE = path.join(ROOT, 'grader/tools/vitest/watchdog-thread.mjs');
const HEARTBEAT_MS = 100;

/** The real function, even if a test installs fake timers. */
const realSetImmediate = setImmediate;
const waitForNextTask = (): Promise<void> => new Promise((resolve) => realSetImmediate(resolve));

/** How much CPU time and new memory code may use without yielding to the event loop. */
export type BlockingLimits = { readonly ms: number; readonly mib: number };

export const isDebugging = (): boolean => inspector.url() !== undefined;

export class HangError extends Error {}

/**
 * Interrupts code that blocks the event loop, which vitest's timeout can't do. It measures CPU
 * time, so a busy machine doesn't matter.
 */
export class TestWatchdog {
  readonly #beats = new Int32Array(new SharedArrayBuffer(4));
  readonly #limits = new Float64Array(new SharedArrayBuffer(16)).fill(Infinity);
  readonly #running = new Map<(reason: string) => void, BlockingLimits>();

  constructor() {
    // Only a process's main thread can be interrupted, so `--pool=threads` isn't watched.
    if (!isMainThread) return;
    const workerData = { beats: this.#beats, limits: this.#limits, parentPid: process.ppid };
    new Worker(THREAD_FILE, { workerData, execArgv: [] })
      .on('message', (reason: string) => {
        for (const fail of this.#running.keys()) fail(reason);
      })
      .unref();
    setInterval(() => this.#beat(), HEARTBEAT_MS).unref();
  }

  /** Tells the thread that we aren't stuck. Concurrent tests share the highest of their limits. */
  #beat(): void {
    Atomics.add(this.#beats, 0, 1);
    const all = [...this.#running.values()];
    if (all.length === 0 || isDebugging()) this.#limits.fill(Infinity);
    else
      this.#limits.set([
        Math.max(...all.map(({ ms }) => ms)),
        Math.max(...all.map(({ mib }) => mib)),
      ]);
  }

  /** @throws HangError, whose message starts with `subject`, if `work` exceeds a limit */
  watch(subject: string, limits: BlockingLimits, work: () => unknown): Promise<unknown> {
    let fail: (reason: string) => void;
    return new Promise((resolve, reject) => {
      fail = (reason) => {
        const message = `${subject} ${reason} without finishing. Is there an infinite loop?`;
        // The stack would show only this file.
        reject(Object.assign(new HangError(message), { stack: '' }));
      };
      this.#running.set(fail, limits);
      this.#beat();
      // An interruption discards all microtasks, so let vitest's finish first. Wait again at the
      // end, because `work` may have started an async loop without awaiting it.
      waitForNextTask().then(work).finally(waitForNextTask).then(resolve, reject);
    }).finally(() => {
      this.#running.delete(fail);
      this.#beat();
    });
  }
}
