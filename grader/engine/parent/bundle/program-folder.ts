import path from 'node:path';
import { ROOT } from '../../../course/paths.ts';
import { isInside } from '../../../util/find-file.ts';
import { DISK } from '../../../util/source-files.ts';

/** The files that the course provides for a lab. Grading always uses the course's own copies. */
export type ProvidedFiles = {
  readonly folder: string;
  readonly files: readonly string[];
  /** The files that students write. A missing one can be replaced by its starter file. */
  readonly written?: readonly string[];
};

/** A program for one lab: the path of its `index.ts`, and the files that the course provides. */
export type LabProgram = { readonly entry: string; readonly given?: ProvidedFiles };

/** The programs for the labs that a submission depends on. `#lab3` resolves to the key `lab3`. */
export type Dependencies = { readonly [lab: string]: Required<LabProgram> };

export type ProgramFolder = {
  /** The program's own folder. It may only import files from there. */
  readonly root: string;
  /** The folder where the program expects the course-provided files. They need not be on disk. */
  readonly givenFolder: string;
  readonly given: ProvidedFiles | undefined;
};

/** The folders that contain trusted programs, such as solutions and mutants (buggy solutions). */
const courseFolders = new Set(['solutions', 'grader'].map((folder) => path.join(ROOT, folder)));

/**
 * Marks `folder` as trusted, so its programs (such as a suite's mutants) can import course code.
 */
export const addCourseFolder = (folder: string): void => void courseFolders.add(folder);

export const isCourseFile = (entry: string): boolean =>
  [...courseFolders].some((folder) => isInside(entry, folder));

const COURSE_PREFIX = '#course/';

/** Resolves a custom test suite's import: a `#course/` path, or a relative path to trusted code. */
export function resolveSuiteImport(specifier: string, resolveDir: string): string | undefined {
  const file = path.resolve(resolveDir, specifier);
  if (!isCourseFile(path.join(resolveDir, 'any.ts'))) return undefined;
  if (specifier.startsWith(COURSE_PREFIX))
    return path.join(ROOT, specifier.slice(COURSE_PREFIX.length));
  if (isInside(resolveDir, ROOT)) return undefined;
  return specifier.startsWith('.') && isCourseFile(file) ? file : undefined;
}

/** A submission is confined to its own folder. Course code may import from the whole repository. */
export function findProgramFolder({ entry, given }: LabProgram, files = DISK): ProgramFolder {
  const isCourse = isCourseFile(entry);
  const root = files.resolveLinks(isCourse ? ROOT : path.dirname(entry));
  return {
    root,
    givenFolder: isCourse && given ? path.join(ROOT, 'labs', given.folder) : root,
    given,
  };
}

/** Returns the program that contains `folder`. If programs are nested, the innermost one wins. */
export const findOwner = (
  folder: string,
  programs: readonly ProgramFolder[],
): ProgramFolder | undefined =>
  programs
    .filter(({ root }) => folder === root || isInside(folder, root))
    .toSorted((a, b) => b.root.length - a.root.length)[0];
