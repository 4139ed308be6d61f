import {
  chooseJobs,
  countDefaultJobs,
  readMachine,
} from '../../engine/parent/pool/default-jobs.ts';
import { findMemoryLimit } from '../../engine/parent/pool/memory-limit.ts';
import type { HostShare } from '../job/grade-job.ts';

/** How long a core must be idle before it's reassigned. Starting a host takes about a second. */
const REASSIGN_AFTER_MS = 2000;

/**
 * Divides this machine's cores among the submissions being graded. Only the cores are shared: each
 * submission runs in its own processes, so it can't affect another student's grade.
 */
export class JobScheduler {
  /** The most submissions that the caller may grade at once. */
  readonly jobs: number;
  /** How many submissions can actually run in parallel. */
  readonly cores: number;
  readonly #running = new Map<HostShare, Promise<unknown>>();
  #exclusive: Promise<unknown> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(jobs?: number, cores = readMachine().cores) {
    this.jobs = chooseJobs(jobs);
    this.cores = Math.min(this.jobs, cores);
  }

  #divideCores(): void {
    for (const [i, share] of [...this.#running.keys()].entries()) {
      share.hosts = Math.max(1, Math.floor((this.cores + i) / this.#running.size));
      share.onChange?.(share.hosts);
    }
  }

  /** Runs `work` alongside other submissions. */
  async runShared<T>(work: (share: HostShare) => Promise<T>): Promise<T> {
    while (this.#exclusive) await this.#exclusive;
    const share: HostShare = { hosts: 1 };
    // Defer `work` to a microtask. If several submissions start together, this lets us divide the
    // cores among all of them before any host process is spawned.
    const result = Promise.resolve(share).then(work);
    this.#running.set(share, result);
    this.#divideCores();
    try {
      return await result;
    } finally {
      this.#running.delete(share);
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#divideCores(), REASSIGN_AFTER_MS).unref();
    }
  }

  /**
   * Runs `work` exclusively, with only as many processes as fit in memory at their maximum size.
   */
  async runAlone<T>(work: (hosts: number) => Promise<T>): Promise<T> {
    while (this.#exclusive) await this.#exclusive;
    const result = Promise.allSettled(this.#running.values()).then(() =>
      work(Math.min(this.cores, countDefaultJobs(readMachine(), findMemoryLimit()))),
    );
    this.#exclusive = Promise.allSettled([result]).then(() => (this.#exclusive = undefined));
    return result;
  }
}
