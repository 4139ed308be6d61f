/** One call of a function as a student sees it, whether it comes from data or from printed text. */
export type ShownCall = {
  /**
   * - `quote`: lines that ran, in a report or a hint
   * - `throw`: the last pass through a function before an exception
   * - `listing`: the whole function, in `replay --code` or the viewer
   */
  readonly view: 'quote' | 'throw' | 'listing';
  /** The file's name, without its folder, and a line in the function. */
  readonly file: string;
  readonly line: number;
  readonly parameters: readonly string[];
  readonly lines: readonly ShownLine[];
};

export type ShownLine = {
  readonly line: number;
  readonly text: string;
  /** The notes after `«`, such as `term = 3`. */
  readonly notes: readonly string[];
  readonly state: 'ran' | 'skipped' | 'plain';
  readonly isNextIteration?: boolean | undefined;
  /** Whether it is marked with `⋮`, which says that lines before it are left out. */
  readonly isAfterGap?: boolean;
};
