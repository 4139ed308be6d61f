import { deferred } from '../deferred.ts';
import type { Millis } from '../env.ts';
import type { Kernel } from '../world/kernel.ts';

const MICROS_PER_MS = 1000;

type Waiter = { readonly isReady: () => boolean; readonly resolve: (ready: boolean) => void };

/** Runs a scenario's code in the simulator, and implements its `sleep` and `until`. */
export class ScenarioRunner {
  readonly #kernel: Kernel;
  readonly #beforeCode: () => void;
  readonly #onEnd: () => void;
  #waiters: Waiter[] = [];
  /** The time, in µs, before which none of the scenario's waits ends. See `holdUntil`. */
  #heldUntil = 0;
  #failure: { readonly error: unknown } | undefined;

  /** `beforeCode` is called before scenario code runs, and `onEnd` when the scenario succeeds. */
  constructor(kernel: Kernel, beforeCode: () => void, onEnd: () => void) {
    this.#kernel = kernel;
    this.#beforeCode = beforeCode;
    this.#onEnd = onEnd;
  }

  /** Runs scenario code in a separate event. */
  runEvent(run: () => void, after: Millis = 0): void {
    this.#kernel.scheduleStoryEvent(this.#kernel.now + Math.round(after * MICROS_PER_MS), () => {
      this.#beforeCode();
      run();
      return true;
    });
  }

  sleep(ms: Millis): Promise<void> {
    const { promise, resolve } = deferred<void>();
    this.resume(resolve, ms);
    return promise;
  }

  /** Like `runEvent`, but also waits for the end of a hold. */
  resume(run: () => void, after: Millis = 0): void {
    this.#scheduleWakeup(after, () => {
      this.#beforeCode();
      run();
      return true;
    });
  }

  /** Postpones the scenario's wakeups, and with them its next steps, until `time` in µs. */
  holdUntil(time: number): void {
    this.#heldUntil = Math.max(this.#heldUntil, time);
  }

  get isHeld(): boolean {
    return this.#kernel.now < this.#heldUntil;
  }

  /** Schedules a scenario event for `ms` from now, or for the end of a hold if that is later. */
  #scheduleWakeup(ms: Millis, wake: () => boolean): void {
    const wakeUnlessHeld = (): boolean => {
      if (!this.isHeld) return wake();
      this.#kernel.scheduleStoryEvent(this.#heldUntil, wakeUnlessHeld);
      return false;
    };
    const time = this.#kernel.now + Math.round(ms * MICROS_PER_MS);
    this.#kernel.scheduleStoryEvent(time, wakeUnlessHeld);
  }

  until(isReady: () => boolean, within: Millis): Promise<boolean> {
    const { promise, resolve } = deferred<boolean>();
    const waiter: Waiter = { isReady, resolve };
    this.#waiters.push(waiter);
    this.#scheduleWakeup(within, () => {
      if (!this.#waiters.includes(waiter)) return false;
      this.#waiters = this.#waiters.filter((other) => other !== waiter);
      this.#beforeCode();
      resolve(isReady());
      return true;
    });
    return promise;
  }

  /** Checks the `until` conditions after an event. If a condition throws, the scenario fails. */
  checkConditions(): void {
    if (this.#waiters.length === 0) return;
    try {
      const ready = this.#waiters.filter((waiter) => waiter.isReady());
      if (ready.length === 0) return;
      this.#waiters = this.#waiters.filter((waiter) => !ready.includes(waiter));
      for (const waiter of ready) this.resume(() => waiter.resolve(true));
    } catch (error) {
      this.fail(error);
    }
  }

  /** Starts a scenario. The run ends when the scenario does. */
  start(scenario: () => Promise<void>): void {
    this.runEvent(() => {
      const scenarioEnd = (async () => scenario())();
      scenarioEnd.then(
        () => this.#onEnd(),
        (error: unknown) => this.fail(error),
      );
    });
  }

  fail(error: unknown): void {
    this.#failure ??= { error };
    this.#kernel.finish();
  }

  /** The scenario's first exception or unhandled rejection. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure;
  }
}
