/** Loads the course and the suite, and computes the version hash that results are saved with. */
import fs from 'node:fs';
import path from 'node:path';
import { GraderFault } from '../../util/grader-fault.ts';
import { INSTALLED_LIST } from '../../course/install/find-package-problem.mjs';
import { LOAD_STARTED_AT } from '../../course/kept-bundle.mjs';
import { displayPath, ROOT } from '../../course/paths.ts';
import { loadSuite, type CustomSuite } from '../../suites/load-suite.ts';
import { readVersionedInputs } from '../../suites/outside-inputs.ts';
import { readCourseImports } from '../../suites/read-course-imports.ts';
import { readSuiteFiles } from '../../suites/suite-files.ts';
import { readSuite } from '../../engine/parent/scenarios/suite.ts';
import { LABS } from '../../labs/index.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { listCourseFiles, readCourseVersion } from './course-version.ts';
import { FileGuard, hashFile } from '../job/file-guard.ts';

export type GradingInputs = {
  /** The course's version hash. It's valid for any result computed inside `guard.run`. */
  readonly version: string;
  readonly suite: CustomSuite | undefined;
  readonly guard: FileGuard;
};

/** Files that affect builds. The version hash omits them because they differ between installs. */
const BUILD_FILES = ['package.json', 'tsconfig.json', INSTALLED_LIST];

/** The error for a job whose course version differs from the version that was loaded. */
export const CHANGED_AT_STARTUP = 'the course or the suite changed while the command was starting';

const inRoot = (file: string): string => path.join(ROOT, file);

function wasTouchedSinceLoad(file: string): boolean {
  const { ctimeMs } = fs.statSync(file);
  // Ignore timestamps in the future, which can be caused by clock skew on a file server.
  return ctimeMs > LOAD_STARTED_AT && ctimeMs <= Date.now();
}

/**
 * Whether the grader is running from a bundle, which loads all its code at once. Without a bundle,
 * a file could be edited, imported and then restored, so we also compare modification times.
 */
const IS_BUNDLED = import.meta.url.endsWith('.mjs');

const identifyContent = (file: string): string =>
  IS_BUNDLED ? hashFile(file) : `${hashFile(file)} ${fs.statSync(file).mtimeMs}`;

function identifyUntouchedFiles(): Map<string, string> {
  try {
    const files = listCourseFiles().map(inRoot);
    const contents = files.map((file) => [file, identifyContent(file)] as const);
    return new Map(contents.filter(([file]) => !wasTouchedSinceLoad(file)));
  } catch {
    // Ignore the error. `loadGradingInputs` will report the missing or unreadable file.
    return new Map();
  }
}

/**
 * The course files' hashes at the time this module was imported. They let us tell a real edit from
 * a harmless change such as `chmod`.
 */
const LOADED_CONTENTS = identifyUntouchedFiles();

/**
 * Throws if a file changed during startup, because we can't tell whether Node has cached the old or
 * the new version.
 */
function assertUnchangedSinceLoad(files: readonly string[]): void {
  for (const file of files)
    if (wasTouchedSinceLoad(file) && LOADED_CONTENTS.get(file) !== identifyContent(file))
      throw new GraderFault(
        `${displayPath(file)} or its attributes changed while the command was starting. ` +
          'Run the command again',
      );
}

async function listSuiteInputs(suite: CustomSuite): Promise<string[]> {
  const files = await readSuiteFiles(suite);
  const own = [...files.keys()].map((file) => path.resolve(suite.folder, file));
  return [...own, ...[...readCourseImports(files).keys()].map(inRoot)];
}

/**
 * @param labIds the labs to load up front. Loading them lazily could pick up edited files. It would
 *   also rely on the TypeScript loader's bundler, which can't be restarted after a crash.
 * @param earlier a previously loaded suite, which is reloaded in case it has been edited
 * @throws GraderFault, UsageError
 */
export async function loadGradingInputs(
  labIds: readonly string[],
  earlier?: CustomSuite,
): Promise<GradingInputs> {
  const courseFiles = listCourseFiles().map(inRoot);
  const buildFiles = BUILD_FILES.map(inRoot).filter((file) => fs.existsSync(file));
  const suiteFiles = earlier ? await listSuiteInputs(earlier) : [];
  const guard = new FileGuard([...courseFiles, ...buildFiles, ...suiteFiles]);
  return guard.run(async () => {
    assertUnchangedSinceLoad(courseFiles);
    for (const lab of LABS)
      if (labIds.includes(lab.id)) await Promise.all([readSuite(lab), loadKit(lab.id)]);
    const suite = earlier && (await loadSuite(earlier.folder, LABS));
    return {
      version: readCourseVersion(suite && (await readVersionedInputs(suite))),
      suite,
      guard,
    };
  });
}
