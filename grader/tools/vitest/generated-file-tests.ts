/** The tests that compare a generated file with what it should contain. CI runs them early. */
export const GENERATED_FILE_TESTS: string[] = [
  'grader/tests/commands/cli/bad-input/commands.test.ts',
  'grader/tests/commands/cli/bad-input/submissions.test.ts',
  'grader/tests/commands/cli/bad-input/suites.test.ts',
  'grader/tests/commands/cli/explain.test.ts',
  'grader/tests/commands/cli/readme.test.ts',
  'grader/tests/commands/site/sample-failure.test.ts',
  'grader/tests/programs/labs/digests/*.test.ts',
];
