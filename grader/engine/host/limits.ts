/** The limits that a host (sandboxed worker) enforces, on any platform. Times are CPU ms. */

/** How long a program may spend on one simulator event before it counts as hung. */
export const HANG_TIMEOUT_MS = 5000;
/** An event this slow is reported to the host pool: other hosts may be stuck in the same loop. */
export const STALL_MS = 300;
/** A task gets this long, plus `CPU_MS_PER_SEED` per seed, even if no single event hangs. */
export const MAX_CPU_MS = 30_000;
export const CPU_MS_PER_SEED = 2000;

/** The number of stack frames kept for an error. */
export const MAX_FRAMES = 30;
