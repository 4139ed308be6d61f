import path from 'node:path';
import { pathToFileURL } from 'node:url';

/** Imports a module from the `grader/` folder of a checkout. */
export const importFrom = (course: string, file: string) =>
  import(pathToFileURL(path.join(course, 'grader', file)).href);
