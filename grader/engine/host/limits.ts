/** The limits that a host (sandboxed worker) enforces, on any platform. Times are CPU ms. */

/** The limit for a single event. */
export const HANG_TIMEOUT_MS = 5000;
/** An event this slow is reported to the pool, because other hosts may be in the same loop. */
export const STALL_MS = 300;
/** The limit for one task, plus `CPU_MS_PER_SEED` per seed. It catches slow but live programs. */
export const MAX_CPU_MS = 30_000;
export const CPU_MS_PER_SEED = 2000;

/** The number of stack frames kept for an error. */
export const MAX_FRAMES = 30;
