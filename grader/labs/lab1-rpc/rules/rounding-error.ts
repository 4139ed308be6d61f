import type { Millis } from '#harness';

/**
 * Times that differ by less than this are treated as equal, because floating-point error can make a
 * timer fire slightly early.
 */
export const ROUNDING_ERROR: Millis = 0.01;
