/** A problem found by a check. `text` says what is wrong and how to fix it. */
export type Problem = {
  /** Relative to the repository, with forward slashes on every platform. */
  readonly file: string;
  readonly line?: number;
  readonly text: string;
};

export type Check = {
  readonly name: string;
  run(): Problem[] | Promise<Problem[]>;
};

/** Uses the `file:line` format, which terminals and editors turn into a link. */
export const formatProblem = ({ file, line, text }: Problem): string =>
  `${file}${line === undefined ? '' : `:${line}`} ${text}`;
