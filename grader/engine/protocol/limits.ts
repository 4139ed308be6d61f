/** The limits that a host (sandboxed worker) enforces, on any platform. Times are CPU ms. */

/** How long a program may spend on one simulator event before it counts as hung. */
export const HANG_TIMEOUT_MS = 5000;
/** An event that takes this long has *stalled*: it may be an infinite loop. */
export const STALL_MS = 300;
/** The base limit on a task's total CPU time. Each seed adds `CPU_MS_PER_SEED`. */
export const MAX_CPU_MS = 30_000;
export const CPU_MS_PER_SEED = 2000;

/** The number of stack frames kept for an error. */
export const MAX_FRAMES = 30;
