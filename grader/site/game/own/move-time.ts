import type { Millis } from '#harness';

/** Move N begins at N times this much virtual time, so a time tells which move was running. */
export const MOVE_MS: Millis = 10_000;
