/** Says when a task has taken too long, by the limits of Node and in processor time like them. */
import {
  CPU_MS_PER_SEED,
  HANG_TIMEOUT_MS,
  MAX_CPU_MS,
  STALL_MS,
} from '../../../../engine/host/limits.ts';
import type { ExceededLimit, Task } from '../../../../engine/host/protocol.ts';
import type { RunPlace } from './host-messages.ts';

/** Processor time costs as much to measure, so that begins only after so many ms of silence. */
const MAX_UNMEASURED_MS = 700;

/** What the grader knows of a running task. It has no timer: it is told what time has passed. */
export class TaskWatchdog {
  /** Seeds that the task has finished. */
  done = 0;
  readonly #began: number;
  readonly #maxCpuMs: number;
  #lastBeat: number;
  #place: RunPlace = { node: '', events: 0, at: 0 };
  /** Where the program is in the event that stands still. */
  #stack: string | undefined;
  #silentCpuMs = 0;
  /** Since the clock on the wall has passed the task's limit. */
  #lateCpuMs = 0;

  constructor(task: Task, now: number) {
    this.#began = this.#lastBeat = now;
    this.#maxCpuMs = ('maxCpuMs' in task && task.maxCpuMs) || MAX_CPU_MS;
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

  /** Whether processor time must be measured. The clock on the wall alone never accuses. */
  isSuspect(now: number): boolean {
    return this.#isSilent(now) || this.#isLate(now);
  }

  /** An event of a node takes long. */
  get isStalled(): boolean {
    return this.#silentCpuMs > STALL_MS && this.#stack !== undefined && this.#place.node !== '';
  }

  /** Where the program stands still, if it has done so for long enough to tell the student. */
  get stall(): (RunPlace & { readonly stack: string }) | undefined {
    return this.isStalled ? { ...this.#place, stack: this.#stack ?? '' } : undefined;
  }

  addProcessorTime(ms: number, now: number): ExceededLimit | undefined {
    if (this.#isSilent(now)) this.#silentCpuMs += ms;
    if (this.#isLate(now)) this.#lateCpuMs += ms;
    const where = { ...this.#place, stack: this.#stack ?? '' };
    if (this.#silentCpuMs <= HANG_TIMEOUT_MS)
      return this.#lateCpuMs > this.#allowedMs
        ? { kind: 'slow', ...where, limit: this.#allowedMs }
        : undefined;
    // One long call of the engine passes no mark, so the place is that of an earlier event.
    return this.#stack === undefined
      ? { kind: 'slow', ...where, node: '', limit: HANG_TIMEOUT_MS }
      : { kind: 'hung', ...where, limit: HANG_TIMEOUT_MS };
  }
}
