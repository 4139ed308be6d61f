export type TestArguments = {
  /** The words that are neither flags nor their values. */
  readonly filters: readonly string[];
  /** All flags, with their values. */
  readonly options: readonly string[];
  /** The options that neither select tests nor update files. */
  readonly settings: readonly string[];
  readonly hasProject: boolean;
  /** Whether only the quick tier is selected. */
  readonly isQuick: boolean;
  readonly hasUpdate: boolean;
  /** Whether to regenerate files, for the whole course or for the labs in `filters`. */
  readonly isRegeneration: boolean;
};

export function readTestArguments(args: readonly string[]): TestArguments;
