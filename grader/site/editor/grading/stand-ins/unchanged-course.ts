/** Nobody can change the given files or the harness of a page. */
export const describeModifiedGivenFiles = (): string[] => [];
export const describeModifiedHarnessFiles = (): string[] => [];
