/** Decides what "Continue from this answer" makes of a lab's files and progress. Does no I/O. */
import { hashText } from '../../../../labs/harness/data/random.ts';
import { KnownTexts } from '../../../programs/answers/known-texts.ts';
import { planAnswerFiles } from '../../../programs/answers/plan-files.ts';
import type { EditorLab, Files } from '../editor-data.ts';
import type { AnswerPrograms, PackedProgram } from '../../answers/answer-programs.ts';
import { fingerprintCode } from '../../../practice/progress/fingerprint-code.ts';
import type { Position } from './replaced-progress.ts';
import { folderOf } from './work.ts';

/**
 * Returns all of the lab's files, as `npm run reset -- --answer` would leave them.
 * @param id the answer's step, or its part if that is independent
 */
export function planAnswerCode(
  lab: EditorLab,
  current: Files,
  { texts, programs, answers }: AnswerPrograms,
  id: string,
): Files {
  const answer = answers[id];
  if (!answer) throw new Error(`This site has no answer for ${id}.`);
  const folder = folderOf(lab);
  const unpack = (program: PackedProgram): Map<string, string> =>
    new Map(Object.entries(program).map(([file, index]) => [file, texts[index] ?? '']));
  const isSkeleton = (file: string, text: string): boolean =>
    lab.skeletons[folder + file] === text || lab.released?.includes(hashText(text)) === true;
  const known = new KnownTexts(lab, programs.map(unpack), isSkeleton);
  const files = new Map(
    Object.entries(current).map(([path, text]) => [path.slice(folder.length), text]),
  );
  const isIndependent = lab.parts.some((part) => part.id === id);
  const { next } = planAnswerFiles(known, files, unpack(answer), isIndependent);
  return Object.fromEntries([...next].map(([file, text]) => [folder + file, text]));
}

/**
 * Says how far an answer's code goes. An independent part's answer leaves the other parts' steps.
 * @param files the lab's files, with the answer in place
 */
export function planAnswerPosition(
  { parts }: EditorLab,
  current: Position,
  files: Files,
  id: string,
): Position {
  const all = parts.flatMap((part) => part.steps.map((step) => step.id));
  const isIndependent = parts.some((part) => part.id === id);
  const done = isIndependent
    ? all.filter((step) => step.startsWith(id) || step in current.steps)
    : all.slice(0, all.indexOf(id) + 1);
  const steps = Object.fromEntries(done.map((step) => [step, 'complete'] as const));
  if (isIndependent) return { ...current, steps };
  const next = all[done.length];
  return { steps, starts: next ? { [next]: fingerprintCode(new Map(Object.entries(files))) } : {} };
}
