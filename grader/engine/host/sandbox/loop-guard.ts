/** The runtime for the iteration counters that guard-loops.ts inserts into suspected loops. */
import type { WatchdogAlarm } from '../../protocol/messages.ts';
import { GUARD_NAME, INSTRUMENTED_SUFFIX } from '../../protocol/markers.ts';

/** A loop is taken to be the infinite one after this many iterations, plus this much CPU time. */
const MAX_ITERATIONS = 16;
const GRACE_MS = 150;
/** After this many iterations, a loop is fast enough to check the CPU time only this often. */
const TIME_CHECK_PERIOD = 1000;

type Position = Pick<WatchdogAlarm, 'node' | 'events' | 'at'>;
type Counter = { event: number; count: number; cpuAtLimit: number };

/** Aborts an infinite loop by throwing, so that the worker survives. Tasks share one guard. */
export class LoopGuard {
  readonly #currentEvent: () => number;
  readonly #locate: () => Position;
  readonly #processorTime: () => number;
  readonly #counters = new Map<number, Counter>();
  /** Describes the detected loop. Once it's set, the task's result is discarded. */
  alarm: WatchdogAlarm | undefined;

  constructor(currentEvent: () => number, locate: () => Position, processorTime: () => number) {
    this.#processorTime = processorTime;
    this.#locate = locate;
    this.#currentEvent = currentEvent;
  }

  beginTask(): void {
    this.#counters.clear();
    this.alarm = undefined;
  }

  /** Returns the global variables that `code` needs if its loops are guarded. */
  globalsFor(code: string): Record<string, unknown> {
    return code.endsWith(INSTRUMENTED_SUFFIX) ? { [GUARD_NAME]: this.#hooks } : {};
  }

  readonly #hooks = {
    enter: (loop: number): void => void this.#counters.delete(loop),
    count: (loop: number): void => {
      if (!this.alarm && this.#isEndless(loop)) {
        const stack = new Error('here').stack ?? '';
        this.alarm = { kind: 'hung', ...this.#locate(), limit: GRACE_MS, stack };
      }
      this.assertNoEndlessLoop();
    },
  };

  assertNoEndlessLoop(): void {
    if (this.alarm) throw new Error('a loop does not end');
  }

  #isEndless(loop: number): boolean {
    const event = this.#currentEvent();
    let counter = this.#counters.get(loop);
    if (counter?.event !== event)
      this.#counters.set(loop, (counter = { event, count: 0, cpuAtLimit: 0 }));
    if (++counter.count < MAX_ITERATIONS) return false;
    if (counter.count > TIME_CHECK_PERIOD && counter.count % TIME_CHECK_PERIOD !== 0) return false;
    if (counter.count === MAX_ITERATIONS) counter.cpuAtLimit = this.#processorTime();
    return this.#processorTime() - counter.cpuAtLimit >= GRACE_MS;
  }
}
