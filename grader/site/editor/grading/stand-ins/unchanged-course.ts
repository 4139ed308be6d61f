/** The harness is read-only in the browser, so there's nothing to report. */
export const describeModifiedHarnessFiles = (): string[] => [];
