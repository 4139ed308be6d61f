/** One line of the decisions. */
export type Decision = {
  readonly submission: string;
  /** One student or several; empty while the question is open. */
  readonly students: string;
  readonly note: string;
  /** "Line 3 of grades.decisions.csv" */
  readonly location: string;
};
