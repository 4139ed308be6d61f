/** Whether Windows allows a relative path. It would read `:` as a drive, and `\` as a folder. */
export const isPortableName = (file: string): boolean => !/[:\\]/.test(file);
