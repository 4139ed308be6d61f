import type { Lab } from '../../kit/manifest.ts';
import type { ProgramFiles } from './answers.ts';
import { removeImportNumbers, removeNumber } from './imports.ts';

/** Whether a text is an unedited skeleton of this file, from any release. */
type SkeletonTest = (file: string, text: string) => boolean;

/**
 * Tells a student's own work from the skeletons and answers. Paths are relative to the lab. Does no
 * I/O, so that the editor can use it too.
 */
export class KnownTexts<L extends Pick<Lab, 'parts'> = Pick<Lab, 'parts'>> {
  readonly lab: L;
  /** The skeletons, and then the program after each answer. */
  readonly programs: readonly ProgramFiles[];
  readonly #isSkeleton: SkeletonTest;

  constructor(lab: L, programs: readonly ProgramFiles[], isSkeleton: SkeletonTest) {
    this.lab = lab;
    this.programs = programs;
    this.#isSkeleton = isSkeleton;
  }

  /** Returns how many answers it takes to get this text, or undefined if it's the student's. */
  findVersion(file: string, text: string): number | undefined {
    const name = removeNumber(file);
    const plain = removeImportNumbers(text);
    if (this.#isSkeleton(name, plain)) return 0;
    const index = this.programs.findIndex((program) => program.get(name) === plain);
    return index < 0 ? undefined : index;
  }

  /** Whether a file exists, and isn't an unedited skeleton or answer. */
  isOwn(files: ProgramFiles, file: string): boolean {
    const text = files.get(file);
    return text !== undefined && this.findVersion(file, text) === undefined;
  }

  /** Whether a skeleton or an answer has a file of this name. */
  hasName(file: string): boolean {
    return this.programs.some((program) => program.has(removeNumber(file)));
  }

  /** Whether a text has most of the lines of the answers' file of that name. */
  isBasedOnAnswer(file: string, text: string): boolean {
    const lines = new Set(text.split('\n'));
    return this.programs.some((program) => {
      const ours = [...new Set(program.get(removeNumber(file))?.split('\n'))];
      return ours.filter((line) => lines.has(line)).length > ours.length / 2;
    });
  }
}
