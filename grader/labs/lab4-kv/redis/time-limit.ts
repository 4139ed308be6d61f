import type { Millis } from '#harness';

/** How long someone will wait for a command, in real time. `signal` aborts when the time is up. */
export type TimeLimit = { readonly ms: Millis; readonly signal: AbortSignal };

export const startTimeLimit = (ms: Millis): TimeLimit => ({ ms, signal: AbortSignal.timeout(ms) });
