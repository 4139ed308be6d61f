import type { Kernel } from './kernel.ts';

/** A side effect that becomes visible at time `at`, in program order. */
type PendingEffect = {
  readonly at: number;
  readonly perform: () => void;
  /** For a save: when the disk starts writing it, and a callback for a crash during the write. */
  readonly save?: { readonly from: number; readonly onInterrupted: () => void };
};

type BindEffect = (perform: () => void) => () => void;

/** A queued event. `onLost` is called if the node crashes before the event runs. */
type WaitingEvent = { readonly run: () => void; readonly onLost: (() => void) | undefined };

/**
 * A node's simulated CPU, which runs events one at a time. While the node is saving, working or
 * paused, incoming events are queued in order and side effects are held back. Code that resumes
 * after `env.work` runs before the queued events.
 */
export class Processor {
  /** When the node's current work and saves will finish, in µs. */
  busyUntil = 0;
  /** The total duration of all work and saves started so far, in µs. */
  busyFor = 0;
  #alive = true;
  /** When the node was paused, in µs, or undefined if it isn't paused. */
  #pausedAt: number | undefined;
  readonly #kernel: Kernel;
  readonly #enter: () => void;
  readonly #bindEffect: BindEffect | undefined;
  /** Output, such as a send, that is waiting for earlier saves or work to finish. */
  #heldEffects: PendingEffect[] = [];
  /** Code that resumes after `env.work`. */
  #workSteps: (() => void)[] = [];
  /** Queued input, such as messages and timers. `#next` is the index of the first not yet run. */
  #waiting: WaitingEvent[] = [];
  #next = 0;

  /** `enter` is called before the node's code runs. `bindEffect` wraps each side effect. */
  constructor(kernel: Kernel, paused: boolean, enter: () => void, bindEffect?: BindEffect) {
    this.#kernel = kernel;
    this.#pausedAt = paused ? kernel.now : undefined;
    this.#enter = enter;
    this.#bindEffect = bindEffect;
  }

  get isAlive(): boolean {
    return this.#alive;
  }

  /** When the node will next be idle, in µs. This is the current time if it is idle now. */
  get idleAt(): number {
    return this.busyUntil > this.#kernel.now ? this.busyUntil : this.#kernel.now;
  }

  /** Like `Kernel.schedule`, but the event waits if the node is busy and is lost if it crashes. */
  schedule(at: number, tie: number, event: () => void, clock?: object): void {
    this.#kernel.schedule(at, tie, () => this.runOrQueue(event), clock);
  }

  /** Queues the node's startup event ahead of any other event in this instant. */
  runFirst(event: () => void): void {
    this.#waiting.push({ run: event, onLost: undefined });
    this.#kernel.schedule(this.#kernel.now, 0, () => this.#runNext());
  }

  /** Whether a new event would have to wait. */
  get #isBusy(): boolean {
    return (
      this.#pausedAt !== undefined ||
      this.busyUntil > this.#kernel.now ||
      // At the instant a save ends, new events still wait until its held effects have run.
      this.#heldEffects.length > 0 ||
      this.#workSteps.length > 0 ||
      this.#next < this.#waiting.length
    );
  }

  /**
   * Runs an event now and returns true, or queues it if the node is busy. `onLost` is called if the
   * node crashes while the event is queued.
   */
  runOrQueue(event: () => void, onLost?: () => void): boolean {
    if (!this.#alive) return false;
    if (this.#isBusy) {
      this.#waiting.push({ run: event, onLost });
      return false;
    }
    this.#enter();
    event();
    return true;
  }

  /** Keeps the node busy for an additional `duration` µs. */
  #occupy(duration: number): void {
    this.busyUntil = this.idleAt + duration;
    this.busyFor += duration;
    this.#kernel.schedule(this.busyUntil, 0, () => this.#runNext());
  }

  /** Simulates `duration` µs of computation, then calls `step`. */
  work(duration: number, step: () => void): void {
    if (!this.#alive) return;
    this.#occupy(duration);
    this.#workSteps.push(step);
  }

  /** Simulates a save. Calls `done` when it is durable, or `onInterrupted` on a crash midway. */
  save(duration: number, done: () => void, onInterrupted: () => void): void {
    if (!this.#alive) return;
    const from = this.idleAt;
    this.#occupy(duration);
    const perform = this.#bindEffect?.(done) ?? done;
    this.#heldEffects.push({ at: this.busyUntil, perform, save: { from, onInterrupted } });
  }

  /** Performs an effect once earlier work and saves finish, unless the node crashes first. */
  whenIdle(effect: () => void): void {
    if (!this.#alive) return;
    const perform = this.#bindEffect?.(effect) ?? effect;
    if (this.#heldEffects.length === 0 && this.busyUntil <= this.#kernel.now) perform();
    else this.#heldEffects.push({ at: this.busyUntil, perform });
  }

  #runNext(): boolean {
    if (!this.#alive || this.#pausedAt !== undefined) return false;
    const now = this.#kernel.now;
    while (this.#heldEffects[0] && this.#heldEffects[0].at <= now)
      this.#heldEffects.shift()?.perform();
    // An observer of those effects may have crashed or paused the node.
    if (!this.#alive || this.#pausedAt !== undefined || this.busyUntil > now) return false;
    const event = this.#workSteps.shift() ?? this.#nextWaiting();
    if (!event) return false;
    if (this.#isBusy) this.#kernel.schedule(now, 0, () => this.#runNext());
    this.#enter();
    event();
    return true;
  }

  #nextWaiting(): (() => void) | undefined {
    const event = this.#waiting[this.#next];
    if (!event) return undefined;
    this.#next++;
    if (this.#next === this.#waiting.length) {
      this.#waiting = [];
      this.#next = 0;
    }
    return event.run;
  }

  pause(): void {
    this.#pausedAt = this.#kernel.now;
  }

  resume(): void {
    this.#pausedAt = undefined;
    this.#kernel.schedule(this.busyUntil, 0, () => this.#runNext());
  }

  /**
   * Discards all pending effects and queued events, and returns a function that calls the events'
   * `onLost` callbacks. An interrupted save is kept or lost as a whole. The disk keeps writing
   * during a pause, so a save that began before the pause may already be durable.
   */
  crash(): () => void {
    this.#alive = false;
    const { now } = this.#kernel;
    // A save can be in progress only if no earlier effect is still waiting.
    const [oldest] = this.#heldEffects;
    if (oldest?.save && oldest.save.from <= (this.#pausedAt ?? now)) {
      if (oldest.at < now) oldest.perform();
      else oldest.save.onInterrupted();
    }
    const lost = this.#waiting.slice(this.#next);
    this.#heldEffects = [];
    this.#workSteps = [];
    this.#waiting = [];
    return () => {
      for (const { onLost } of lost) onLost?.();
    };
  }
}
