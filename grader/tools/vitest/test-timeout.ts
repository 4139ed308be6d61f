/**
 * How long a test may take, in ms. It only stops a test that hangs, so a busy machine must
 * not reach it. No test sets a shorter one.
 */
export const TEST_TIMEOUT = 900_000;

/** How long `until` and `expect.poll` wait for one condition, in ms. */
export const WAIT_TIMEOUT = 180_000;

/** How long a browser test waits for one element, in ms, so that a broken page fails promptly. */
export const BROWSER_TIMEOUT = 100_000;
