/** One row of the instructor's decisions file. */
export type Decision = {
  readonly submission: string;
  /** One or more students. Empty until the instructor fills it in. */
  readonly students: string;
  readonly note: string;
  /** The row's location for messages, such as "Line 3 of grades.decisions.csv". */
  readonly location: string;
};
