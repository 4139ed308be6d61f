/** Says which files the course's version hash covers because of where they are. */

/** The course folders whose contents can affect a score. The hash also follows their imports. */
export const GRADING_FOLDERS: readonly string[] = [
  'grader/class/job',
  'grader/course',
  'grader/engine',
  'grader/kit',
  'grader/labs',
  'grader/like-node',
  'grader/programs',
  'grader/suites',
  'grader/util',
  'labs/harness',
  'solutions',
];

const UNUSED_FOLDERS = 'mutants|alternates|variants|starting-points|install';
/** Matches the folders that grading never uses, unit tests and viewer code. */
export const UNUSED_IN_GRADING = new RegExp(
  `/(${UNUSED_FOLDERS}|(view|hand-written-run|.*\\.test)\\.ts)(/|$)`,
);

export const isGradingSource = (file: string, folders = GRADING_FOLDERS): boolean =>
  folders.some((folder) => file.startsWith(`${folder}/`)) &&
  !UNUSED_IN_GRADING.test(file) &&
  /\.([cm]?[jt]s|ts\.txt|jsonl?)$/.test(file);
