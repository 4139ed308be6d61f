import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/** Where the modules that these scripts load were in `grader/` before 2.0.0. */
const FORMER_PATHS: Readonly<Record<string, string>> = {
  'engine/parent/grade.ts': 'engine/grade.ts',
  'programs/answers/answers.ts': 'engine/answers/answers.ts',
  'suites/load-suite.ts': 'engine/suites/load-suite.ts',
};

/** Imports a module from the `grader/` folder of any release's checkout. */
export function importFrom(course: string, file: string) {
  const locate = (name: string): string => path.join(course, 'grader', name);
  const found = fs.existsSync(locate(file)) ? file : (FORMER_PATHS[file] ?? file);
  return import(pathToFileURL(locate(found)).href);
}
