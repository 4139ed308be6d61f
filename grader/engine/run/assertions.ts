/**
 * Tells a failed assertion from any other exception. The code that recognizes one is large, so it
 * registers itself here only in bundles whose scenarios can assert.
 */
type DescribeAssertion = (error: unknown) => string | undefined;

let describe: DescribeAssertion | undefined;

export function recognizeAssertions(describeError: DescribeAssertion): void {
  describe = describeError;
}

/** Returns the report's text for a failed assertion, or undefined for any other error. */
export const describeFailedAssertion: DescribeAssertion = (error) => describe?.(error);

const laterChecks: (() => void)[] = [];

/** Registers a check that throws if the current run's scenario has left an assertion unfinished. */
export const checkAfterRun = (check: () => void): void => void laterChecks.push(check);

export const takeLaterChecks = (): (() => void)[] => laterChecks.splice(0);
