/** Whether a file in a lab is a test, which it is if it matches vitest's default pattern. */
export const isTestFile = (file: string): boolean => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file);
