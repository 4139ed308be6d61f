/** The given files and the harness are read-only in the browser, so there's nothing to report. */
export const describeModifiedGivenFiles = (): string[] => [];
export const describeModifiedHarnessFiles = (): string[] => [];
