/** What the probes in a program call. Each returns its value, and changes nothing of the run. */

/** It ends the text of a program with probes: only such a program is given them. */
export const PROBES_SOURCE = '\nfunction $$probes() { return require("#harness").codeProbes; }';

/** The operands may be anything: they are compared as the program would have compared them. */
const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '===': (a, b) => a === b,
  '!==': (a, b) => a !== b,
  // oxlint-disable-next-line eqeqeq -- the program wrote it
  '==': (a, b) => a == b,
  // oxlint-disable-next-line eqeqeq -- the program wrote it
  '!=': (a, b) => a != b,
};

export const isComparison = (operator: string): boolean => Object.hasOwn(COMPARISONS, operator);

export type ProbeListener = {
  /**
   * @param values none, one, or two operands with their operator between them
   * @param outcome of a condition
   */
  visit(site: number, values?: readonly unknown[], outcome?: boolean): void;
  /** @param isPassedOn it is the result of a call */
  noteResult(site: number, value: unknown, isPassedOn: boolean, isAsync: boolean): void;
  noteResume(site: number, value: unknown): void;
  noteWait(site: number, value: unknown): void;
};

let listener: ProbeListener | undefined;

/** Without a listener, probes do nothing. */
export const listenToProbes = (next: ProbeListener | undefined): void => void (listener = next);

export const codeProbes = {
  run: (site: number): void => listener?.visit(site),
  resume: <T>(site: number, value: T): T => (listener?.noteResume(site, value), value),
  value: <T>(site: number, value: T): T => (listener?.visit(site, [value]), value),
  test: <T>(site: number, value: T): T => (listener?.visit(site, [value], Boolean(value)), value),
  result<T>(site: number, value: T, isPassedOn: boolean, isAsync: boolean): T {
    listener?.noteResult(site, value, isPassedOn, isAsync);
    return value;
  },
  wait: <T>(site: number, value: T): T => (listener?.noteWait(site, value), value),
  compare(site: number, left: number, operator: string, right: number): boolean {
    const outcome = isComparison(operator) && COMPARISONS[operator]?.(left, right) === true;
    listener?.visit(site, [left, operator, right], outcome);
    return outcome;
  },
};
