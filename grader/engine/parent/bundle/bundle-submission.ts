import path from 'node:path';
import type { BuildOptions, BuildResult, Message, Plugin } from 'esbuild';
import { GraderFault } from '../../../util/grader-fault.ts';
import { WORKSPACE, displayPath } from '../../../course/paths.ts';
import { EXPORTS_VARIABLE } from '../../language/evaluate.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import {
  createSourceError,
  MAX_SHOWN_ERRORS,
  type SourceError,
} from '../../../util/source-error.ts';
import { DYNAMIC_IMPORT_ERROR, readApprovedFiles, type ApprovedFiles } from './approved-files.ts';
import { BUNDLING_MODES } from './bundling-modes.ts';
import { realPath } from '../../../util/find-file.ts';
import {
  findProgramFolder,
  isCourseFile,
  type LabProgram,
  type Dependencies,
  type ProgramFolder,
  type ProvidedFiles,
} from './program-folder.ts';
import { escapeLiterals, hasRefusedTaggedTemplate } from './escape-literals.ts';
import { blankRefusedComments } from './refused-text.ts';
import {
  describeReplacedFiles,
  explainMissingExport,
  listReplacedFiles,
} from './replaced-files.ts';
import { restrictImports } from './restrict-imports.ts';
import { BundlerOverloadError, runBundler } from './run-bundler.ts';
import { useProvidedFiles } from './use-provided-files.ts';
import { describeMissingFiles, useSkeletons } from './use-skeletons.ts';
import { DISK, type SourceFiles } from '../../../util/source-files.ts';

export type SubmissionBundle = {
  /** A function body that takes `require` and `console`, and sets `EXPORTS_VARIABLE`. */
  readonly code: string;
  readonly map: string;
  /** The bundled files, relative to the repository, with forward slashes. */
  readonly inputs: readonly string[];
  /** Course-provided files that the student modified. The bundle uses the originals instead. */
  readonly replaced: readonly string[];
  /** The files that weren't submitted. Their skeletons (starter files) were used instead. */
  readonly missing: readonly string[];
  /** The inputs that `--like-node` added to imitate Node. All others belong to the program. */
  readonly shims?: readonly string[];
};

/** A submission failed to build. Each message describes one problem. */
export class BundleError extends Error {
  readonly messages: readonly string[];
  /** The first problems again, with their source lines. */
  readonly sourceErrors: readonly SourceError[];

  constructor(messages: readonly string[], sourceErrors: readonly SourceError[] = []) {
    super(escapeControlChars(messages).join('\n'));
    this.name = 'BundleError';
    // The messages contain untrusted file names and import paths.
    this.messages = escapeControlChars(messages);
    this.sourceErrors = sourceErrors;
  }
}

/** The bundler crashed or hung on a submission. The cause may also be an overloaded machine. */
export class OverloadBundleError extends BundleError {}

const ENTRY = 'index.ts';

/** @throws BundleError if the entry point is a symlink or isn't the lab's `index.ts` */
function assertEntry({ entry, given }: LabProgram, files: SourceFiles): void {
  if (isCourseFile(entry)) return;
  const folder = files.resolveLinks(path.dirname(entry));
  if (realPath(entry, files) !== path.join(folder, path.basename(entry)))
    throw new BundleError([`${displayPath(entry)} is a symlink. Use a regular file instead.`]);
  if (given?.files.includes(ENTRY) && path.basename(entry) !== ENTRY)
    throw new BundleError([`${displayPath(entry)} is not the lab's entry point. Use ${ENTRY}.`]);
}

/** esbuild options that produce one script in memory, without writing files or logging. */
export const AS_SCRIPT = {
  absWorkingDir: WORKSPACE,
  bundle: true,
  write: false,
  outfile: 'submission.js',
  metafile: true,
  logLevel: 'silent',
  // An IIFE returns the entry's exports, so no other submitted file can replace them.
  format: 'iife',
  globalName: EXPORTS_VARIABLE,
  target: 'es2023',
  charset: 'utf8',
  sourcemap: 'external',
} as const;

const SUBMISSION_OPTIONS = {
  platform: 'neutral',
  // Otherwise, a comment that marks a call as pure could remove that call.
  ignoreAnnotations: true,
  // Ignore the student's tsconfig.json, which could change the generated code.
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
} as const;

const readOutput = ({ outputFiles = [] }: BuildResult, suffix: string): string =>
  outputFiles.find((output) => output.path.endsWith(suffix))?.text ?? '';

type BundleOptions = {
  readonly files?: SourceFiles;
  /** These run before the default plugins. */
  readonly extraPlugins?: readonly Plugin[];
};

/**
 * Bundles a submission into a single script.
 * @param entry the path of its `index.ts`
 * @param given the files that the course provides, to use instead of the submitted copies
 * @param lower the programs for the labs it depends on
 * @throws BundleError if the submission is at fault, or GraderFault if the grader is
 */
export async function bundleSubmission(
  entry: string,
  given?: ProvidedFiles,
  lower: Dependencies = {},
  { files = DISK, extraPlugins = [] }: BundleOptions = {},
): Promise<SubmissionBundle> {
  const programs = [{ entry, ...(given && { given }) }, ...Object.values(lower)];
  for (const program of programs) assertEntry(program, files);
  const folders = programs.map((program) => findProgramFolder(program, files));
  let replaced: string[] = [];
  const missing: string[] = [];
  const loaded: ApprovedFiles = { approved: new Set(), texts: new Map() };
  const mode = BUNDLING_MODES.get(entry); // An alternative bundling mode, such as `--like-node`.
  const build = (supported: BuildOptions['supported'] = {}) =>
    runBundler(() => {
      // Discard the results of any previous attempt.
      missing.length = 0;
      replaced = listReplacedFiles(folders, files);
      const coursePlugins = [
        useProvidedFiles(folders, lower, files),
        useSkeletons(folders, missing, files),
      ];
      if (mode) {
        const options = mode.chooseOptions(coursePlugins, lower);
        return { ...options, ...AS_SCRIPT, supported: { ...options.supported, ...supported } };
      }
      const guards = [
        restrictImports(folders, lower, loaded.approved, files),
        readApprovedFiles(loaded, files),
      ];
      return {
        entryPoints: [entry],
        ...AS_SCRIPT,
        ...SUBMISSION_OPTIONS,
        supported,
        plugins: [...extraPlugins, ...coursePlugins, ...guards],
      };
    });
  try {
    let result = await build();
    if (hasRefusedTaggedTemplate(readOutput(result, '.js')))
      result = await build({ 'template-literal': false });
    const code = escapeLiterals(blankRefusedComments(readOutput(result, '.js')));
    const map = readOutput(result, '.map');
    const inputs = Object.keys(result.metafile.inputs);
    const bundle = { code, map, inputs, replaced, missing: missing.toSorted() };
    return { ...bundle, ...mode?.postProcess(bundle) };
  } catch (error) {
    throw addFileNotices(toBundleError(error as BuildError, loaded, folders), missing, replaced);
  }
}

/** Lists the substituted files too, since the course's version may lack something needed. */
function addFileNotices(
  problem: Error,
  missing: readonly string[],
  replaced: readonly string[],
): Error {
  if (!(problem instanceof BundleError) || problem instanceof OverloadBundleError) return problem;
  const messages = [
    ...problem.messages,
    ...describeMissingFiles(missing.toSorted()),
    ...describeReplacedFiles(replaced),
  ];
  return new BundleError(messages, problem.sourceErrors);
}

type BuildError = Error & { readonly errors?: readonly Message[] };

function toBundleError(
  error: BuildError,
  files: ApprovedFiles,
  folders: readonly ProgramFolder[],
): Error {
  const errors = error.errors?.map((message) => ({
    ...message,
    text: explainMissingExport(message.text, folders),
  }));
  const importErrors = findDynamicImports(files);
  // The input passed our checks but still crashed or hung the bundler.
  if (error instanceof BundlerOverloadError)
    return new OverloadBundleError(importErrors.length > 0 ? importErrors : [NESTING_ERROR]);
  if (!errors) return error;
  const fault = errors.find(({ detail }) => detail instanceof GraderFault);
  if (fault) return fault.detail as GraderFault;
  // A computed import path fails in one of two ways, depending on whether any file matches it.
  const hasComputedImport = errors.some(
    ({ text }) =>
      text === DYNAMIC_IMPORT_ERROR || /^Could not resolve (require|import)\(/.test(text),
  );
  if (!hasComputedImport)
    return new BundleError(errors.map(formatBuildError), listSourceErrors(errors));
  return new BundleError(importErrors.length > 0 ? importErrors : [`${DYNAMIC_IMPORT_ERROR}.`]);
}

const NESTING_ERROR =
  'the submission could not be read: it contains something so large or so deeply nested ' +
  'that the bundler crashes or hangs';

/** Reports each line with a dynamic import, without revealing which files the import matched. */
function findDynamicImports({ texts }: ApprovedFiles): string[] {
  return [...texts].flatMap(([file, text]) =>
    text.split('\n').flatMap((line, i) =>
      // Only files read before the error are searched. Literal paths were already rejected.
      /\b(require|import)\s*\(/.test(line)
        ? [`${displayPath(file)}:${i + 1}: ${DYNAMIC_IMPORT_ERROR}.`]
        : [],
    ),
  );
}

const TOP_LEVEL_AWAIT_ERROR = 'top-level await is not allowed. Use await inside a function';

const UNRESOLVED = /^Could not resolve "(.+)"$/;

function rewordBuildError(text: string): string {
  if (text.startsWith('Top-level await')) return TOP_LEVEL_AWAIT_ERROR;
  const [, missing] = UNRESOLVED.exec(text) ?? [];
  if (missing === undefined) return text;
  return /^[\w@]/.test(missing) && !path.isAbsolute(missing)
    ? `the package ${missing} is not installed, or has not been built.`
    : `there is no file ${missing}. Has it been moved or renamed?`;
}

/** Formats an error on one line, for tables and machine-readable reports. */
function formatBuildError({ text: original, location }: Message): string {
  const text = rewordBuildError(original);
  const where = location ? `${location.file}:${location.line}:${location.column + 1}` : undefined;
  if (UNRESOLVED.test(original)) return `${where ?? 'the entry'}: ${text}`;
  // oxlint-disable-next-line no-control-regex -- a binary file can contain control characters
  const lineText = location?.lineText.replaceAll(/[\u0000-\u001F\uFFFD]/g, ' ').trim();
  return where ? `${where}: ${text}${lineText ? `  |  ${lineText.slice(0, 80)}` : ''}` : text;
}

/** Converts the first errors, in order. Returns none if one of them has no location. */
export function listSourceErrors(errors: readonly Message[]): SourceError[] {
  const first = errors.slice(0, MAX_SHOWN_ERRORS);
  const located = first.flatMap(({ text, location }) => {
    if (!location) return [];
    const { file, line, lineText: source } = location;
    // esbuild counts columns in bytes.
    const before = new TextEncoder().encode(source).subarray(0, location.column);
    const column = new TextDecoder().decode(before).length + 1;
    return createSourceError({ file, line, column, message: rewordBuildError(text), source });
  });
  return located.length === first.length ? located : [];
}
