/** Finds the worked answer that a student asks for, and its program. */
import { formatCommand } from '../../course/format-command.ts';
import type { GradeTarget, Lab } from '../../kit/manifest.ts';
import { buildProgramAfter, readAnswers, type Answer, type ProgramFiles } from './answers.ts';

/** Returns the answer that covers a step or an independent part, if the course includes it. */
export const findAnswer = ({ lab, part, step }: GradeTarget): Answer | undefined =>
  readAnswers(lab).find(({ id, steps }) => (step ? steps.includes(step) : id === part?.id));

/** Returns an answer's name on the command line, such as `lab3b2`. */
export const nameAnswer = (lab: Lab, { id }: Answer): string => lab.id + id.toLowerCase();

export const formatAnswerCommand = (lab: Lab, answer: Answer, prefix?: string): string =>
  formatCommand(`solution ${nameAnswer(lab, answer)}`, '', prefix);

/**
 * Returns the files that a student writes, as of an answer. For an independent part, it leaves out
 * the other parts' files, but keeps the helper files that their answers added.
 */
export function buildAnswerFiles(lab: Lab, { id, part }: Answer): ProgramFiles {
  const others = part.independent ? lab.parts.filter((other) => other.id !== part.id) : [];
  const omitted = new Set(others.flatMap(({ files }) => files));
  return new Map([...buildProgramAfter(lab, id)].filter(([file]) => !omitted.has(file)));
}
