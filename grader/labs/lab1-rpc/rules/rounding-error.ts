import type { Millis } from '#harness';

/** Floating-point error can make a timer fire early, so a smaller difference counts as zero. */
export const ROUNDING_ERROR: Millis = 0.01;
