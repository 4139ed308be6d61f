/** Command declarations, from which we derive argument parsing, types, help and documentation. */

export type FlagDeclaration = {
  readonly description: string;
  /** The value's placeholder in the help. A flag without one is boolean. */
  readonly value?: string;
  /** Parses and validates the flag's value. @throws UsageError */
  readonly parse?: (typed: string, flag: string) => unknown;
  /** Whether the flag can be repeated. */
  readonly many?: true;
  /** Whether the help and the manual leave the flag out. It is still accepted. */
  readonly isHidden?: true;
};

/** A constraint on which flags can be combined, with its error message. */
export type Conflict<Flag extends string = string> = { readonly flag: Flag } & (
  | { readonly excludes: Flag; readonly sentence: string }
  | { readonly needs: Flag; readonly sentence: string }
  /** Uses an allowlist, so new flags are rejected by default. */
  | { readonly allowsOnly: readonly Flag[]; readonly describe: (other: string) => string }
);

export type CommandDeclaration<Flag extends string = string> = {
  readonly purpose: string;
  /**
   * What the command needs in order to run:
   * - `clone`: the course's tests or tools
   * - `sources`: the source code of the scenarios and solutions
   * - `labs`: a student's labs
   * - `program`: a student's labs, or a program named on the command line
   */
  readonly needs?: 'clone' | 'sources' | 'labs' | 'program';
  /** Example arguments, each with a description. `-- ` separates the words from the flags. */
  readonly examples: readonly (readonly [typed: string, effect: string])[];
  /** Additional help text, such as the description of a file format. */
  readonly details?: readonly string[];
  readonly flags?: Readonly<Record<string, FlagDeclaration>>;
  readonly conflicts?: readonly Conflict<Flag>[];
  /** Subcommands, each with the flags that it accepts. */
  readonly tasks?: Readonly<Record<string, readonly Flag[]>>;
  /** If set, positional arguments are rejected with this message. */
  readonly positionalError?: string;
  /** Skips parsing, and passes all arguments in `words`, including flags. */
  readonly isUnparsed?: true;
};

/** Infers the flags' types, and checks at compile time that conflicts name declared flags. */
export const declareCommand = <
  const Flags extends Readonly<Record<string, FlagDeclaration>> = Record<never, never>,
>(
  declaration: Omit<CommandDeclaration<NoInfer<keyof Flags & string>>, 'flags'> & {
    readonly flags?: Flags;
  },
): Omit<CommandDeclaration, 'flags'> & { readonly flags: Flags } => ({
  flags: {} as Flags,
  ...declaration,
});

type FlagValue<Flag> = Flag extends { readonly many: true }
  ? string[]
  : Flag extends { readonly parse: (typed: string, flag: string) => infer Value }
    ? Value
    : Flag extends { readonly value: string }
      ? string
      : boolean;

/** The parsed values of the declared flags. */
export type FlagValues<Flags> = { readonly [Name in keyof Flags]?: FlagValue<Flags[Name]> };
