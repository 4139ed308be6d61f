export type OpenTestResult = {
  readonly title: string;
  /** Why the test failed. */
  readonly error?: string;
  /** A failed test's last calls to the student's code, such as `isMajority(2, 4) returned true`. */
  readonly calls?: readonly string[];
  /** The test needs a function that the student hasn't written. */
  readonly isSkipped?: boolean;
  /** Why a whole test file couldn't be run. `title` is then the file's name. */
  readonly fileError?: string;
};
