/** Checks a submission and bundles it with the labs it depends on. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { describeModifiedHarnessFiles } from './provided-files.ts';
import {
  labFolder,
  displayPath,
  ROOT,
  solutionEntry,
  solutionFolder,
} from '../../../course/paths.ts';
import {
  bundleSubmission,
  BundleError,
  type SubmissionBundle,
} from '../bundle/bundle-submission.ts';
import { isCourseFile, type Dependencies } from '../bundle/program-folder.ts';
import { findForbiddenSyntax } from '../bundle/refused-text.ts';
import { describeReplacedFiles } from '../bundle/replaced-files.ts';
import { describeMissingFiles } from '../bundle/use-skeletons.ts';
import { StackMapper, type SourceLocation } from '../bundle/stack-mapper.ts';
import { nameBase, type DependencySource } from './base-names.ts';
import {
  chooseDependencyPrograms,
  describeAbsentLabs,
  describeMissingSteps,
  findMissingSteps,
  findNeededSteps,
  listLabFiles,
  listDependencyLabs,
  listStudentLabs,
  type MissingStep,
} from './dependency-labs.ts';
import { findTableTestFiles, useTestAsEntry } from './table-files.ts';
import type { TaskRunner } from '../pool/host-pool.ts';
import { createOneOffRunner } from '../pool/one-off-runner.ts';
import { hasOwnPrints } from './has-own-prints.ts';
import { tryAddedFunctions } from './try-added-functions.ts';
import { isEditedPart } from './untouched-lab.ts';
import type { StudentSource } from '../../protocol/recording.ts';
import { readStudentSource } from './student-source.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import { findPartOfScenario, type Lab, type Part } from '../../../kit/manifest.ts';
import { DISK, type SourceFiles } from '../../../util/source-files.ts';

/** A submission bundled with its dependencies, ready to run. */
export type Program = SubmissionBundle & {
  /** The dependencies that run the student's code instead of the reference solution. */
  readonly studentLabs: readonly Lab[];
  /** Set for a fallback, to the `--base` that selects it. */
  readonly base?: DependencySource;
  /** Maps a stack trace to lines in the student's code, innermost first. */
  readonly mapStack: (stack: string) => readonly SourceLocation[];
  /** Opens the source files that a report may show. */
  readonly readStudentSource: () => StudentSource;
  /** Whether the student's code can print. The given files and the harness print too. */
  readonly hasOwnPrints: () => boolean;
};

/** An open test file, with its bundle or the reason why it doesn't build. */
type TestBundle = { readonly name: string; readonly bundle: SubmissionBundle | Error };

/** The code being graded. Different parts may run on different versions of the dependencies. */
export type Submission = {
  /** The bundle with the requested dependencies, even if they have missing steps. */
  readonly program: Program;
  /** The bundle to grade with. A dependency that lacks a needed step uses the reference code. */
  readonly forPart: (id: string) => Program;
  readonly forScenario: (id: string) => Program;
  /** Bundles the submission with the reference dependencies, if this course copy has them. */
  readonly bundleOnReference?: () => Promise<Program | undefined>;
  /** Bundles the other programs that a part may be scored on. See `readWithFallbacks`. */
  readonly bundleFallbacks?: (partId: string) => Promise<Program[]>;
  /** Explains why some of these parts run on the reference solution, one sentence per reason. */
  readonly describeSubstitutions: (parts: readonly Part[]) => readonly string[];
  /** Lists warnings about a modified harness, missing files and replaced files. */
  readonly listWarnings: (parts: readonly Part[]) => readonly string[];
  /** Bundles a part's visible tests with this program. */
  readonly bundleTests: (part: Part) => Promise<TestBundle[]>;
  readonly readFile: ReadLabFile;
  /** Whether a part's starter files were edited. Undefined if the program doesn't use them. */
  readonly isEdited: (part: Part) => boolean | undefined;
};

/** Reads a file of the graded lab by name. `file` is the path to show in a report. */
export type ReadLabFile = (name: string) => { readonly file: string; readonly text: string };

export const readLabFilesIn =
  (folder: string, files = DISK): ReadLabFile =>
  (name) => {
    const file = path.join(folder, name);
    return { file: displayPath(file), text: files.read(file).text ?? '' };
  };

/**
 * Whether the course can supply the entry file. A submission outside `labs/` may omit any
 * course-provided file, including its entry.
 */
const isGivenEntry = (entry: string, lab: Lab, files: SourceFiles): boolean =>
  lab.given.includes(path.basename(entry)) &&
  path.dirname(entry) !== labFolder(lab) &&
  files.findKind(path.dirname(entry)) === 'folder';

/** Lists the files the student didn't write: provided files, reference files and Node shims. */
function listCourseFiles(lab: Lab, entry: string, bundle: SubmissionBundle): string[] {
  const { inputs, shims = [] } = bundle;
  const givenFiles = [lab, ...listDependencyLabs(lab)].flatMap((someLab) =>
    [labFolder(someLab), path.join(ROOT, 'labs', someLab.folder)].flatMap((folder) =>
      someLab.given.map((file) => displayPath(path.join(folder, file))),
    ),
  );
  const referenceFiles = isCourseFile(entry)
    ? []
    : inputs.filter((file) =>
        file.startsWith(`${displayPath(path.dirname(solutionFolder(lab)))}/`),
      );
  return [...givenFiles, ...referenceFiles, ...shims];
}

async function bundleProgram(
  lab: Lab,
  entry: string,
  deps: Dependencies,
  isFallback: boolean,
  files: SourceFiles,
): Promise<Program> {
  const bundle = await bundleSubmission(entry, listLabFiles(lab), deps, { files });
  const mapper = new StackMapper(bundle.map, listCourseFiles(lab, entry, bundle));
  const mapStack = (stack: string) => mapper.mapStack(stack);
  const programs = [{ entry, given: listLabFiles(lab) }, ...Object.values(deps)];
  const read = () => readStudentSource(bundle, programs, files);
  const studentLabs = listStudentLabs(lab, deps);
  const base = isFallback ? nameBase(lab, studentLabs) : undefined;
  let canPrint: boolean | undefined;
  return {
    ...bundle,
    studentLabs,
    ...(base && { base }),
    mapStack,
    readStudentSource: read,
    hasOwnPrints: () => (canPrint ??= hasOwnPrints(bundle, read())),
  };
}

type ReadOptions = {
  /** Every bundle is built from these, including the ones that are built later. */
  readonly files?: SourceFiles | undefined;
  /** Makes this a fallback, which uses the reference for these labs despite `base`. */
  readonly replaced?: readonly Lab[];
};

/**
 * Reads and checks a submission. Returns a BundleError if it can't be graded.
 * @param base whose code to use for the labs it depends on, such as the reference solution
 * @param runner runs a dependency, if that is the only way to tell whether a step is implemented
 */
export async function readSubmission(
  lab: Lab,
  entry: string,
  base?: DependencySource,
  runner?: TaskRunner,
  options: ReadOptions = {},
): Promise<Submission | BundleError> {
  const { files = DISK } = options;
  if (!files.findKind(entry) && !isGivenEntry(entry, lab, files))
    return new BundleError([
      `there is no file ${displayPath(entry)}. Has it been moved or renamed?`,
    ]);
  try {
    const submission = await openSubmission(lab, entry, base, runner, options);
    const { code, map } = submission.program;
    const mapper = new StackMapper(map);
    const refused = findForbiddenSyntax(code, (line, column) => mapper.originalPlace(line, column));
    return refused.length > 0 ? new BundleError(refused) : submission;
  } catch (error) {
    if (error instanceof BundleError) return error;
    throw error;
  }
}

/** @throws UsageError if a lab has no reference solution (`unavailable`) and wasn't submitted */
function assertDepsExist(lab: Lab, deps: Dependencies, unavailable: readonly Lab[]): void {
  const absent = unavailable.find((dep) => deps[dep.id]?.entry === solutionEntry(dep));
  if (!absent) return;
  throw new UsageError(
    `${lab.id} depends on ${absent.id}, which wasn't submitted with it, and this copy of the ` +
      'course has no reference solution to use instead. Restore the folder ' +
      `${displayPath(solutionFolder(absent))}.`,
  );
}

/** Lists the missing steps of the dependencies that have a reference solution to fall back on. */
async function listReplaceableSteps(
  lab: Lab,
  program: Program,
  runner: TaskRunner,
  files: SourceFiles,
): Promise<MissingStep[]> {
  const replaceable = program.studentLabs.filter((dep) => existsSync(solutionEntry(dep)));
  const missing = replaceable.flatMap((dep) => findMissingSteps(dep, program, files));
  for (const dep of replaceable)
    missing.push(...(await tryAddedFunctions(lab, dep, program, missing, runner)));
  return missing;
}

/**
 * Bundles a submission with the labs that it depends on. A part that needs a missing step of
 * one of those labs uses that lab's reference solution instead.
 * @throws BundleError for the student's errors, or UsageError if course files are missing
 */
export async function openSubmission(
  lab: Lab,
  entryFile: string,
  base?: DependencySource,
  runner: TaskRunner = createOneOffRunner(lab),
  { files = DISK, replaced = [] }: ReadOptions = {},
): Promise<Submission> {
  // A test may write its path with forward slashes, even on Windows.
  const entry = entryFile.replaceAll('/', path.sep);
  const requested = chooseDependencyPrograms(lab, entry, base, files);
  const reference = chooseDependencyPrograms(lab, entry, 'solution', files);
  const replace = (labs: readonly Lab[]): Dependencies => {
    const isReplaced = ([id]: [string, unknown]) => labs.some((dep) => dep.id === id);
    return { ...requested, ...Object.fromEntries(Object.entries(reference).filter(isReplaced)) };
  };
  const deps = replace(replaced);
  const isFallback = replaced.length > 0;
  const unavailable = listDependencyLabs(lab).filter((dep) => !existsSync(solutionEntry(dep)));
  assertDepsExist(lab, deps, unavailable);
  const program = await bundleProgram(lab, entry, deps, isFallback, files);
  const missing = await listReplaceableSteps(lab, program, runner, files);
  const missingByPart = new Map(lab.parts.map((part) => [part, findNeededSteps(part, missing)]));
  const bundleByKey = new Map([['', program]]); // Keyed by the IDs of the labs that lack a step.
  for (const steps of missingByPart.values()) {
    if (bundleByKey.has(toLabsKey(steps))) continue;
    const partDeps = replace([...replaced, ...steps.map((step) => step.lab)]);
    bundleByKey.set(toLabsKey(steps), await bundleProgram(lab, entry, partDeps, isFallback, files));
  }
  const expectedLabs = base === undefined && !isCourseFile(entry) ? listDependencyLabs(lab) : [];
  const submittedLabs = listStudentLabs(lab, requested);
  const findProgram = (part: Part | undefined): Program =>
    bundleByKey.get(toLabsKey((part && missingByPart.get(part)) ?? [])) ?? program;
  return {
    program,
    forPart: (id) => findProgram(lab.parts.find((part) => part.id === id)),
    forScenario: (id) => findProgram(findPartOfScenario(lab, id)),
    ...(unavailable.length === 0 && {
      bundleOnReference: () =>
        bundleProgram(lab, entry, reference, true, files).catch(ignoreBuildError),
    }),
    describeSubstitutions: (parts) => [
      ...describeAbsentLabs(expectedLabs.filter((dep) => !submittedLabs.includes(dep))),
      ...describeMissingSteps(missingByPart, parts),
    ],
    listWarnings: (parts) => listWarnings(program, entry, lab, parts),
    bundleTests: async (part) => (program.shims ? [] : bundleTests(lab, part, entry, deps, files)),
    readFile: readLabFilesIn(path.dirname(entry), files),
    isEdited: (part) => isEditedPart(lab, part, entry, program, files),
  };
}

async function bundleTests(
  lab: Lab,
  part: Part,
  entry: string,
  deps: Dependencies,
  files: SourceFiles,
): Promise<TestBundle[]> {
  if (path.basename(entry) !== 'index.ts' || isCourseFile(entry)) return [];
  const bundles = findTableTestFiles(lab, [part], files).map(async (file) => {
    const plugin = useTestAsEntry(file, files.resolveLinks(path.dirname(entry)), files);
    const built = bundleSubmission(entry, listLabFiles(lab), deps, {
      files,
      extraPlugins: [plugin],
    });
    return { name: path.basename(file), bundle: await built.catch((error: Error) => error) };
  });
  return Promise.all(bundles);
}

function ignoreBuildError(error: unknown): undefined {
  if (error instanceof BundleError) return undefined;
  throw error;
}

const toLabsKey = (missing: readonly MissingStep[]): string =>
  missing.map(({ lab }) => lab.id).join();

/** Whether grading `parts` needs `file`. A student may omit the files of the other parts. */
const isRequired = (file: string, lab: Lab, parts: readonly Part[]): boolean =>
  parts.some(({ files }) => files.includes(file)) || !listLabFiles(lab).written.includes(file);

const listWarnings = (
  program: Program,
  entry: string,
  lab: Lab,
  parts: readonly Part[],
): string[] =>
  escapeControlChars([
    ...describeModifiedHarnessFiles(),
    ...describeMissingFiles(program.missing.filter((file) => isRequired(file, lab, parts))),
    ...describeReplacedFiles(program.replaced, entry),
  ]);
