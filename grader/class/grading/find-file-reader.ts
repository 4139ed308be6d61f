/**
 * Finds code that reads files while a lab is graded. It may compute their names, so no hash is sure
 * to cover them.
 */
import {
  findLabFolder,
  findUsedFiles,
  isToolCode,
  readsFiles,
  removeTypeImports,
} from '../../engine/install/used-files.ts';
import { listStudentFiles } from '../../engine/programs/provided-files.ts';
import { listSuiteCode } from '../../engine/suites/read-course-imports.ts';
import type { SuiteFiles } from '../../engine/suites/suite-files.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { listCourseFiles, NEVER_GRADES, readCode } from './course-version.ts';

/** Matches the tools that run and score every lab. They read no files themselves. */
const CORE = /^(grader\/(engine\/grading|kit)|labs\/harness(?!\/real\/))\//;
/** Don't follow these files' imports, which lead to the loader and to every other lab. */
const ENTRY_POINTS = ['grader/labs/run-scenario.ts', 'grader/labs/index.ts'];

/**
 * Many tools use `node:fs` too, so a file in their folders counts only if a lab, the suite or the
 * core imports it.
 */
function search(
  folders: readonly string[],
  suiteCode: ReturnType<typeof listSuiteCode>,
): string | undefined {
  const files = listCourseFiles().filter((file) => !NEVER_GRADES.test(file));
  const code = readCode(
    files.filter((file) => CORE.test(file) || folders.includes(findLabFolder(file) ?? '')),
  );
  const skipped = new Set([...ENTRY_POINTS, ...listStudentFiles(LABS)]);
  const imported = findUsedFiles(
    [...code, ...suiteCode],
    (file) => !skipped.has(file) && !NEVER_GRADES.test(file),
    removeTypeImports,
  );
  const shared = files.filter((file) => !isToolCode(file) && !findLabFolder(file));
  return [...code, ...readCode([...imported, ...shared])].find(([, text]) => readsFiles(text))?.[0];
}

/** The search is slow. Like `readVersions`, assume that the course is fixed for this process. */
const found = new Map<string, string | undefined>();

/** Returns a course file that uses `node:fs` when these labs are graded, if there is one. */
export function findFileReader(
  labs: readonly Lab[],
  suite: SuiteFiles = new Map(),
): string | undefined {
  const folders = labs.flatMap((lab) => [lab, ...lab.lower]).map(({ folder }) => folder);
  const suiteCode = listSuiteCode(suite);
  const key = JSON.stringify([folders, suiteCode]);
  if (!found.has(key)) found.set(key, search(folders, suiteCode));
  return found.get(key);
}
