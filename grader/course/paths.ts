/** The locations of lab, solution and grading files, and how reports display their paths. */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../kit/manifest.ts';
import { toPosixPath } from '../util/to-posix-path.ts';
import { ROOT, WORKSPACE } from './roots.ts';

export { packageFolder, ROOT, WORKSPACE } from './roots.ts';

/** The local folder for reports and progress records. Nothing in it is uploaded. */
export const GRADES_FOLDER = path.join(WORKSPACE, '.grades');

/** The student's notes on their bugs. In `labs/`, so that it's submitted with the code. */
export const JOURNAL = 'labs/journal.md';

/** The student's copies of the puzzles (buggy programs to fix). */
export const PUZZLES_FOLDER = path.join(GRADES_FOLDER, 'fix');

/** The student's copies of the worked answers' programs. */
export const ANSWERS_FOLDER = path.join(GRADES_FOLDER, 'answers');

/** Converts an absolute path to the workspace-relative form that reports show. */
export const displayPath = (file: string): string => toPosixPath(path.relative(WORKSPACE, file));

/** The inverse of `displayPath`. Paths in grader/ and solutions/ fall back to the course root. */
export function resolveDisplayPath(file: string): string {
  const [inWorkspace, inCourse] = [path.resolve(WORKSPACE, file), path.resolve(ROOT, file)];
  const isInCourse = /^(grader|solutions)\//.test(file) && !fs.existsSync(inWorkspace);
  return isInCourse ? inCourse : inWorkspace;
}

export const labFolder = (lab: Lab): string => path.join(WORKSPACE, 'labs', lab.folder);
export const solutionFolder = (lab: Lab): string => path.join(ROOT, 'solutions', lab.folder);
export const studentEntry = (lab: Lab): string => path.join(labFolder(lab), 'index.ts');
export const solutionEntry = (lab: Lab): string => path.join(solutionFolder(lab), 'index.ts');
export const gradingFolder = (lab: Lab): string => path.join(ROOT, 'grader/labs', lab.folder);
export const suiteFolder = (lab: Lab): string => path.join(gradingFolder(lab), 'scenarios');
export const mutantFolder = (lab: Lab): string => path.join(gradingFolder(lab), 'mutants');
