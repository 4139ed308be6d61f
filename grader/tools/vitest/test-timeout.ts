/**
 * How long a test may take or wait, in ms. It only stops a test that hangs, so a busy machine must
 * not reach it. No test sets a shorter one.
 */
export const TEST_TIMEOUT = 900_000;
