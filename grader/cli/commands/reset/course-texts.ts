import { buildPrograms, readAnswers, type Answer } from '../../../programs/answers/answers.ts';
import { KnownTexts } from '../../../programs/answers/known-texts.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { isOriginalText } from '../../../course/skeletons.ts';
import type { Lab } from '../../../kit/manifest.ts';

function readPrograms(lab: Lab) {
  try {
    const answers = readAnswers(lab);
    return { answers, programs: buildPrograms(lab, answers) };
  } catch (error) {
    // A damaged answer mustn't stop a student from starting over, or from restoring a backup.
    if (!(error instanceof UsageError)) throw error;
    return { answers: [], programs: buildPrograms(lab, []) };
  }
}

/** A lab's skeletons and answers, as this copy of the course has them. */
export class CourseTexts extends KnownTexts<Lab> {
  readonly answers: readonly Answer[];

  constructor(lab: Lab) {
    const { answers, programs } = readPrograms(lab);
    super(lab, programs, (file, text) => isOriginalText(`labs/${lab.folder}/${file}`, text));
    this.answers = answers;
  }
}
