import {
  buildProgramAfter,
  readAnswers,
  type ProgramFiles,
} from '../../programs/answers/answers.ts';
import type { GradeTarget } from '../../kit/manifest.ts';

/**
 * Lists the worked answers' programs that a student might submit for a lab or a part: the one that
 * completes it, and the one at the end of each later part. A later step can change the messages in
 * earlier scenarios, so the last program alone wouldn't match the others.
 */
export function listAnswerPrograms({ lab, part }: GradeTarget): ProgramFiles[] {
  const answers = readAnswers(lab);
  const first = lab.parts.findLastIndex(({ id, challenge }) =>
    part ? id === part.id : !challenge,
  );
  return lab.parts
    .slice(first)
    .flatMap(({ id }) => answers.findLast((answer) => answer.part.id === id) ?? [])
    .map(({ id }) => buildProgramAfter(lab, id));
}
