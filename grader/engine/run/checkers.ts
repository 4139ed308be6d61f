/**
 * Rules, and a scenario's listeners and filters, run inside the program's calls to `env`. A run
 * tells the watchdog which of these *checkers* is running, so that the program isn't blamed for it.
 */

export const NO_CHECKER = 0;
export const SCENARIO_CHECKER = 1;
/** The kit's monitors are numbered from here on. */
export const FIRST_MONITOR = 2;

export type SetChecker = (checker: number) => void;
