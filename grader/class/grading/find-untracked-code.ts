/** Finds code that takes outside data while a lab is graded. No hash is sure to cover that data. */
import { isCode } from '../../engine/install/locate-file.ts';
import {
  findLabFolder,
  findUsedFiles,
  removeTypeImports,
} from '../../engine/install/used-files.ts';
import { listStudentFiles } from '../../engine/programs/provided-files.ts';
import { listSuiteCode } from '../../engine/suites/read-course-imports.ts';
import type { SuiteFiles } from '../../engine/suites/suite-files.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { FOR_REAL_MACHINES, listFilesAtStart, readCode } from './course-version.ts';
import { listEscapingImports, listOutsideUses, toPackageName } from './list-outside-uses.ts';
import { isTrustedReader } from './trusted-readers.ts';

export type UntrackedCode = { readonly file: string; /** What it uses. */ readonly name: string };

type Code = readonly (readonly [file: string, text: string])[];

/** Matches the tools that run and score every lab. They take no outside data themselves. */
const CORE = /^(grader\/(engine\/grading|kit)|labs\/harness(?!\/real\/))\//;
/** Don't follow these files' imports, which lead to the loader and to every other lab. */
const ENTRY_POINTS = [
  'grader/labs/run-scenario.ts',
  'grader/labs/index.ts',
  'grader/labs/former-names/kit.ts',
];

function findUse(
  code: Code,
  list: (file: string, text: string) => string[],
): UntrackedCode | undefined {
  for (const [file, text] of code) {
    const [name] = list(file, text);
    if (name) return { file, name };
  }
  return undefined;
}

/** A trusted reader counts too if a lab, the suite or the core imports it. */
function searchCourse(folders: readonly string[], suiteCode: Code): UntrackedCode | undefined {
  const files = listFilesAtStart().filter((file) => !FOR_REAL_MACHINES.test(file));
  const code = readCode(
    files.filter((file) => CORE.test(file) || folders.includes(findLabFolder(file) ?? '')),
  );
  const skipped = new Set([...ENTRY_POINTS, ...listStudentFiles(LABS)]);
  const imported = findUsedFiles(
    [...code, ...suiteCode],
    (file) => !skipped.has(file),
    removeTypeImports,
  );
  const shared = readCode(files.filter((file) => !CORE.test(file) && !findLabFolder(file))).filter(
    ([file, text]) => !isTrustedReader(file, text),
  );
  return findUse([...code, ...readCode([...imported]), ...shared], (file, text) => [
    ...listOutsideUses(text),
    ...listEscapingImports(file, text),
  ]);
}

/** A suite's version covers the packages among its files, and the variables in its own code. */
function searchSuite(suite: SuiteFiles): UntrackedCode | undefined {
  const files = [...suite.keys()];
  const isAmongFiles = (name: string): boolean =>
    files.some((file) => file.includes(`node_modules/${toPackageName(name)}/`));
  return findUse(
    files.filter(isCode).map((file) => [file, String(suite.get(file))]),
    (file, text) =>
      listOutsideUses(text).filter((name) =>
        name === 'process.env' ? file.includes('node_modules/') : !isAmongFiles(name),
      ),
  );
}

/** The search is slow. Like `readVersions`, assume that the course is fixed for this process. */
const found = new Map<string, UntrackedCode | undefined>();

/**
 * Returns a file that takes outside data when these labs are graded, if there is one.
 * @param isSuiteReported whether the suite's own check has already reported an untracked input
 */
export function findUntrackedCode(
  labs: readonly Lab[],
  suite: SuiteFiles = new Map(),
  isSuiteReported = false,
): UntrackedCode | undefined {
  const folders = labs.flatMap((lab) => [lab, ...lab.lower]).map(({ folder }) => folder);
  const suiteCode = listSuiteCode(suite);
  const key = JSON.stringify([folders, suiteCode]);
  if (!found.has(key)) found.set(key, searchCourse(folders, suiteCode));
  return found.get(key) ?? (isSuiteReported ? undefined : searchSuite(suite));
}
