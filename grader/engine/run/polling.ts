/** Exempts loops that poll from a run's limit on events, so that a scenario may idle for hours. */
import type { Millis } from '#harness';
import type { UnansweredCalls } from './verdict.ts';

/** The shortest sleep that is exempt. docs/limits.md promises this number. */
export const MIN_POLLING_PERIOD: Millis = 10;

/**
 * Every sleep counts once a call has been pending for this long. A program that polls for a result
 * that never comes then reaches the limit on events, whose report names the call, and not the limit
 * on CPU time.
 */
const MAX_PENDING_TIME: Millis = 3_600_000;

export function isExemptSleep(ms: Millis, now: Millis, { first }: UnansweredCalls): boolean {
  return ms >= MIN_POLLING_PERIOD && now - (first?.at ?? now) < MAX_PENDING_TIME;
}
