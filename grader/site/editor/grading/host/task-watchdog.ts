/** Detects tasks that take too long, using the same CPU time limits as on Node. */
import {
  CPU_MS_PER_SEED,
  HANG_TIMEOUT_MS,
  MAX_CPU_MS,
  STALL_MS,
} from '../../../../engine/protocol/limits.ts';
import type { ExceededLimit, Task } from '../../../../engine/protocol/messages.ts';
import type { RunPlace } from './host-messages.ts';

/** Measuring CPU time uses a whole core, so wait until there's been no heartbeat for this long. */
const MAX_UNMEASURED_MS = 700;

/** A player is waiting for the board, and no grade depends on it, so a stall ends sooner there. */
const MAX_BOARD_STALL_MS = 1000;

/** Tracks a running task against its time limits. It has no timer; the caller supplies the time. */
export class TaskWatchdog {
  /** The number of seeds that the task has finished. */
  done = 0;
  readonly #began: number;
  readonly #maxCpuMs: number;
  readonly #maxStallMs: number;
  #lastBeat: number;
  #place: RunPlace = { node: '', events: 0, at: 0 };
  /** The latest stack sample from the stalled event, if any. */
  #stack: string | undefined;
  #silentCpuMs = 0;
  /** The CPU time used since the task's wall-clock time passed the limit. */
  #lateCpuMs = 0;

  constructor(task: Task, now: number) {
    this.#began = this.#lastBeat = now;
    this.#maxCpuMs = ('maxCpuMs' in task && task.maxCpuMs) || MAX_CPU_MS;
    const maxEventMs = ('maxEventMs' in task && task.maxEventMs) || HANG_TIMEOUT_MS;
    this.#maxStallMs = task.type === 'board' ? MAX_BOARD_STALL_MS : maxEventMs;
  }

  noteBeat(place: RunPlace, now: number): void {
    [this.#place, this.#lastBeat, this.#stack, this.#silentCpuMs] = [place, now, undefined, 0];
  }

  noteSample(place: RunPlace, stack: string): void {
    [this.#place, this.#stack] = [place, stack];
  }

  get #allowedMs(): number {
    return this.#maxCpuMs + CPU_MS_PER_SEED * this.done;
  }

  #isSilent(now: number): boolean {
    return now - this.#lastBeat > MAX_UNMEASURED_MS;
  }

  #isLate(now: number): boolean {
    return now - this.#began > this.#allowedMs;
  }

  /** Whether to measure CPU time. Wall-clock time alone never causes a timeout. */
  isSuspect(now: number): boolean {
    return this.#isSilent(now) || this.#isLate(now);
  }

  /** Whether a node has spent more than `STALL_MS` of CPU time on one event. */
  get isStalled(): boolean {
    return this.#silentCpuMs > STALL_MS && this.#stack !== undefined && this.#place.node !== '';
  }

  /** Where the program is stuck, if it has stalled for long enough to warn the student. */
  get stall(): (RunPlace & { readonly stack: string }) | undefined {
    return this.isStalled ? { ...this.#place, stack: this.#stack ?? '' } : undefined;
  }

  addProcessorTime(ms: number, now: number): ExceededLimit | undefined {
    if (this.#isSilent(now)) this.#silentCpuMs += ms;
    if (this.#isLate(now)) this.#lateCpuMs += ms;
    const where = { ...this.#place, stack: this.#stack ?? '' };
    if (this.#silentCpuMs <= (this.isStalled ? this.#maxStallMs : HANG_TIMEOUT_MS))
      return this.#lateCpuMs > this.#allowedMs
        ? { kind: 'slow', ...where, limit: this.#allowedMs }
        : undefined;
    // There is no stack sample if the program is stuck in a built-in function. In that case, don't
    // name a node, because the last known node may be from an earlier event.
    return this.#stack === undefined
      ? { kind: 'slow', ...where, node: '', limit: HANG_TIMEOUT_MS }
      : { kind: 'hung', ...where, limit: this.#maxStallMs };
  }
}
