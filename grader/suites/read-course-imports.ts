import fs from 'node:fs';
import path from 'node:path';
import { isGradingSource } from '../course/install/grading-sources.ts';
import { isCode } from '../course/locate-file.ts';
import { findUsedFiles, removeTypeImports } from '../course/used-files.ts';
import { ROOT } from '../course/paths.ts';
import { isProvided } from '../engine/parent/submission/provided-files.ts';
import type { SuiteFiles } from './suite-files.ts';

/** Lists a suite's code as it runs, with the paths that it would have in the course. */
const listSuiteCode = (suite: SuiteFiles): (readonly [file: string, text: string])[] =>
  [...suite]
    .filter(([file]) => isCode(file))
    .map(([file, bytes]) => [`suites/${file}`, removeTypeImports(String(bytes))]);

/**
 * Reads the course files that a suite uses, but that the course's version doesn't cover, such as a
 * table of points that an instructor has added to a lab's folder.
 * @returns their contents, by path in the course
 */
export function readCourseImports(suite: SuiteFiles): SuiteFiles {
  const used = [...findUsedFiles(listSuiteCode(suite), (file) => !isGradingSource(file))];
  return new Map(
    used
      .filter((file) => !isProvided(file))
      .toSorted()
      .map((file) => [file, fs.readFileSync(path.join(ROOT, file))]),
  );
}
