import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../paths.ts';
import { isInside } from './find-file.ts';

/** What the course has for a lab: whoever is graded stands on its own given files. */
export type ProvidedFiles = {
  readonly folder: string;
  readonly files: readonly string[];
  /** Files that students write: the skeleton of each can take its place. */
  readonly written?: readonly string[];
};

/** The program of one lab: the path of its `index.ts`, and the given files of the lab. */
export type LabProgram = { readonly entry: string; readonly given?: ProvidedFiles };

/** The programs that a submission stands on, by the id of their lab: `lab3` is behind `#lab3`. */
export type LowerPrograms = { readonly [lab: string]: Required<LabProgram> };

/** Where the files of one program are. */
export type ProgramFolder = {
  /** The files that it may import are in this folder. */
  readonly own: string;
  /** Its given files are here, or would be. */
  readonly givenFolder: string;
  readonly given: ProvidedFiles | undefined;
};

/** Folders with programs of the course: solutions, and mutants with their like. */
const courseFolders = new Set(['solutions', 'grader'].map((folder) => path.join(ROOT, folder)));

/** Takes the mutants of a suite for what they are: programs that are built on the course's own. */
export const addCourseFolder = (folder: string): void => void courseFolders.add(folder);

/** Whether maintainers have built this on a lab, as solutions and mutants are. */
export const isCourseFile = (entry: string): boolean =>
  [...courseFolders].some((folder) => isInside(entry, folder));

const COURSE_PREFIX = '#course/';

/** The file that a mutant of a suite imports: of the course by name, or beside it. */
export function findImportOfSuite(wanted: string, resolveDir: string): string | undefined {
  const file = path.resolve(resolveDir, wanted);
  if (!isCourseFile(path.join(resolveDir, 'any.ts'))) return undefined;
  if (wanted.startsWith(COURSE_PREFIX)) return path.join(ROOT, wanted.slice(COURSE_PREFIX.length));
  if (isInside(resolveDir, ROOT)) return undefined;
  return wanted.startsWith('.') && isCourseFile(file) ? file : undefined;
}

/** A submission has its own folder; what maintainers build has the repository. */
export function findProgramFolder({ entry, given }: LabProgram): ProgramFolder {
  const isCourse = isCourseFile(entry);
  const own = fs.realpathSync(isCourse ? ROOT : path.dirname(entry));
  return {
    own,
    givenFolder: isCourse && given ? path.join(ROOT, 'labs', given.folder) : own,
    given,
  };
}

/** The program that a file belongs to: of folders within each other, the inner one counts. */
export const findOwner = (
  folder: string,
  programs: readonly ProgramFolder[],
): ProgramFolder | undefined =>
  programs
    .filter(({ own }) => folder === own || isInside(folder, own))
    .toSorted((a, b) => b.own.length - a.own.length)[0];
