import fs from 'node:fs';
import path from 'node:path';
import type { Message, Plugin } from 'esbuild';
import { GraderFault } from '../faults/grader-fault.ts';
import { WORKSPACE, displayPath } from '../paths.ts';
import { EXPORTS_VARIABLE } from './evaluate.ts';
import { escapeControlChars } from '../base/escape-control-chars.ts';
import { DYNAMIC_IMPORT_ERROR, readApprovedFiles, type ApprovedFiles } from './approved-files.ts';
import { DIALECTS } from './dialects.ts';
import { realPath } from './find-file.ts';
import {
  findProgramFolder,
  isCourseFile,
  type LabProgram,
  type LowerPrograms,
  type ProvidedFiles,
} from './program-folder.ts';
import { restrictImports } from './restrict-imports.ts';
import { BundlerOverwhelmed, runBundler } from './run-bundler.ts';
import { useProvidedFiles } from './use-provided-files.ts';
import { describeMissingFiles, useSkeletons } from './use-skeletons.ts';

/** A submission as one script, and what is needed to map its lines back. */
export type SubmissionBundle = {
  /**
   * The body of a function of `require` and `console`, which leaves its exports in
   * `EXPORTS_VARIABLE`.
   */
  readonly code: string;
  readonly map: string;
  /** Files that went into it, relative to the repository, with forward slashes. */
  readonly inputs: readonly string[];
  /** Given files that the submission brought along and changed: the course's took their place. */
  readonly replaced: readonly string[];
  /** Files that were not handed in: the course's skeletons took their place. */
  readonly missing: readonly string[];
  /** Only in a dialect: the inputs that it has added. All others belong to the program. */
  readonly supplied?: readonly string[];
};

/** A submission that cannot be loaded: what, where, and what to do. */
export class BundleError extends Error {
  readonly sentences: readonly string[];

  constructor(sentences: readonly string[]) {
    super(escapeControlChars(sentences).join('\n'));
    this.name = 'BundleError';
    // Names of files and of imports are in them, and are the program's own.
    this.sentences = escapeControlChars(sentences);
  }
}

/** The given file that puts a lab together. */
const ENTRY = 'index.ts';

/** @throws BundleError if something else stands where the entry of a program should be */
function assertEntry({ entry, given }: LabProgram): void {
  if (isCourseFile(entry)) return;
  const own = fs.realpathSync(path.dirname(entry));
  if (realPath(entry) !== path.join(own, path.basename(entry)))
    throw new BundleError([`${displayPath(entry)} is a link. A lab has files of its own.`]);
  if (given?.files.includes(ENTRY) && path.basename(entry) !== ENTRY)
    throw new BundleError([`${displayPath(entry)} is not what runs on a node: name its ${ENTRY}.`]);
}

/** The bundler writes and prints nothing. */
export const AS_SCRIPT = {
  absWorkingDir: WORKSPACE,
  bundle: true,
  write: false,
  outfile: 'submission.js',
  metafile: true,
  logLevel: 'silent',
  // What the entry exports is returned: no file of a submission can put another in its place.
  format: 'iife',
  globalName: EXPORTS_VARIABLE,
  target: 'es2023',
  charset: 'utf8',
  sourcemap: 'external',
} as const;

/**
 * Bundles a submission.
 * @param entry the path of its `index.ts`
 * @param given the given files of its lab, if the course's own must be those that run
 * @param lower the programs of the labs that it stands on
 * @param first plugins that are asked before the usual ones
 * @throws BundleError with a sentence for each thing that is wrong, or GraderFault
 */
export async function bundleSubmission(
  entry: string,
  given?: ProvidedFiles,
  lower: LowerPrograms = {},
  first: readonly Plugin[] = [],
): Promise<SubmissionBundle> {
  const programs = [{ entry, ...(given && { given }) }, ...Object.values(lower)];
  programs.forEach(assertEntry);
  const folders = programs.map(findProgramFolder);
  const replaced: string[] = [];
  const missing: string[] = [];
  const read: ApprovedFiles = { approved: new Set(), texts: new Map() };
  const dialect = DIALECTS.get(entry);
  try {
    const result = await runBundler(() => {
      // Each try begins without what an earlier one has found.
      replaced.length = missing.length = 0;
      const supplying = [useProvidedFiles(folders, replaced), useSkeletons(folders, missing)];
      if (dialect) return { ...dialect.chooseOptions(supplying, lower), ...AS_SCRIPT };
      const guards = [restrictImports(folders, lower, read.approved), readApprovedFiles(read)];
      return {
        entryPoints: [entry],
        ...AS_SCRIPT,
        platform: 'neutral',
        plugins: [...first, ...supplying, ...guards],
        // A tsconfig of the student's must not change the code.
        tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
      };
    });
    const file = (end: string) =>
      result.outputFiles.find((one) => one.path.endsWith(end))?.text ?? '';
    const [code, map, inputs] = [file('.js'), file('.map'), Object.keys(result.metafile.inputs)];
    const bundle = { code, map, inputs, replaced, missing: missing.toSorted() };
    return { ...bundle, ...dialect?.finish(bundle) };
  } catch (error) {
    const problem = toBundleError(error as BuildError, read);
    // The student's other files may ask the skeleton for more than it has.
    if (!(problem instanceof BundleError) || missing.length === 0) throw problem;
    throw new BundleError([...problem.sentences, ...describeMissingFiles(missing.toSorted())]);
  }
}

type BuildError = Error & { readonly errors?: readonly Message[] };

function toBundleError(error: BuildError, read: ApprovedFiles): Error {
  const { errors } = error;
  const places = findDynamicImports(read);
  // What no check of ours has foreseen, and what has ended the bundler itself.
  if (error instanceof BundlerOverwhelmed)
    return new BundleError(places.length > 0 ? places : [NESTING_ERROR]);
  if (!errors) return error;
  const ours = errors.find(({ detail }) => detail instanceof GraderFault);
  if (ours) return ours.detail as GraderFault;
  // The bundler has found files that such a name can mean, or none.
  const named = errors.some(
    ({ text }) =>
      text === DYNAMIC_IMPORT_ERROR || /^Could not resolve (require|import)\(/.test(text),
  );
  if (!named) return new BundleError(errors.map(formatBuildError));
  return new BundleError(places.length > 0 ? places : [`${DYNAMIC_IMPORT_ERROR}.`]);
}

const NESTING_ERROR =
  'the submission could not be read: something in it is very large, or nested without end, ' +
  'and stops every bundler that reads it';

/** Where modules are taken in by a name that is put together: which they are is not said. */
function findDynamicImports({ texts }: ApprovedFiles): string[] {
  return [...texts].flatMap(([file, text]) =>
    text.split('\n').flatMap((line, i) =>
      // Up to the file that the error stopped at; a plain name has been refused before.
      /\b(require|import)\s*\(/.test(line)
        ? [`${displayPath(file)}:${i + 1}: ${DYNAMIC_IMPORT_ERROR}.`]
        : [],
    ),
  );
}

const TOP_LEVEL_AWAIT_ERROR = 'a lab cannot wait while it is loaded: use await inside a function';

function formatBuildError({ text: said, location }: Message): string {
  const text = said.startsWith('Top-level await') ? TOP_LEVEL_AWAIT_ERROR : said;
  const where = location ? `${location.file}:${location.line}:${location.column + 1}` : undefined;
  const missing = /^Could not resolve "(.+)"$/.exec(text);
  if (missing && /^[\w@]/.test(missing[1] ?? '') && !path.isAbsolute(missing[1] ?? ''))
    return `${where}: the package ${missing[1]} is not installed there, or not built yet.`;
  if (missing)
    return `${where ?? 'the entry'}: there is no file ${missing[1]}. Has it been moved or renamed?`;
  // oxlint-disable-next-line no-control-regex -- a file that is no text may have anything in it
  const source = location?.lineText.replaceAll(/[\u0000-\u001F\uFFFD]/g, ' ').trim();
  return where ? `${where}: ${text}${source ? `  |  ${source.slice(0, 80)}` : ''}` : text;
}
