import {
  buildPrograms,
  readAnswers,
  type Answer,
  type ProgramFiles,
} from '../../../engine/answers/answers.ts';
import { UsageError } from '../../../engine/base/usage-error.ts';
import { isOriginalText } from '../../../engine/loader/skeletons.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { removeImportNumbers, removeNumber } from './imports.ts';

/** Tells a student's own work from the skeletons and answers. Paths are relative to the lab. */
export class CourseTexts {
  readonly lab: Lab;
  readonly answers: readonly Answer[] = [];
  /** The skeletons, and then the program after each answer. */
  readonly programs: readonly ProgramFiles[];

  constructor(lab: Lab) {
    this.lab = lab;
    try {
      const answers = readAnswers(lab);
      this.programs = buildPrograms(lab, answers);
      this.answers = answers;
    } catch (error) {
      // A damaged answer mustn't stop a student from starting over, or from restoring a backup.
      if (!(error instanceof UsageError)) throw error;
      this.programs = buildPrograms(lab, []);
    }
  }

  /** Returns how many answers it takes to get this text, or undefined if it's the student's. */
  findVersion(file: string, text: string): number | undefined {
    const name = removeNumber(file);
    const plain = removeImportNumbers(text);
    if (isOriginalText(`labs/${this.lab.folder}/${name}`, plain)) return 0;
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
