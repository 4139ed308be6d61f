/**
 * How long a test may take or wait, in ms. It only stops a test that hangs, so a busy machine must
 * not reach it. No test sets a shorter one.
 */
export const TEST_TIMEOUT = 900_000;

/** How long a browser test waits for one element, in ms, so that a broken page fails promptly. */
export const BROWSER_TIMEOUT = 100_000;
