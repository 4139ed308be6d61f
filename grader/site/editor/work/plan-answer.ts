/** Decides what "Continue from this answer" makes of a lab's files and progress. Does no I/O. */
import { hashText } from '../../../../labs/harness/data/random.ts';
import { KnownTexts } from '../../../programs/answers/known-texts.ts';
import { planAnswerFiles } from '../../../programs/answers/plan-files.ts';
import type { EditorLab, Files } from '../editor-data.ts';
import type { AnswerPrograms, PackedProgram } from '../../answers/answer-programs.ts';
import type { GradeHistory } from '../../storage/history.ts';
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

const keepKeys = <T>(record: Readonly<Record<string, T>> = {}, isKept: (key: string) => boolean) =>
  Object.fromEntries(Object.entries(record).filter(([key]) => isKept(key)));

/**
 * Takes away the results of the replaced code. The steps before the answer count as done, so
 * grading the answer's own step rechecks them, and earns their points.
 */
export function planAnswerHistory(
  { parts }: EditorLab,
  history: GradeHistory,
  id: string,
): GradeHistory {
  const independent = parts.filter((part) => part.id === id);
  const replaced = independent.length > 0 ? independent : parts;
  const steps = replaced.flatMap((part) => part.steps.map((step) => step.id));
  const done = steps.slice(0, Math.max(0, steps.indexOf(id)));
  const isOfOtherPart = (key: string): boolean => !replaced.some((part) => key.startsWith(part.id));
  const stillPasses = (scenario: string): boolean =>
    history.verdicts[scenario] === 'pass' &&
    replaced.some((part) => part.id < id.charAt(0) && part.scenarios.includes(scenario));
  const isKept = (scenario: string): boolean =>
    stillPasses(scenario) || !replaced.some(({ scenarios }) => scenarios.includes(scenario));
  return {
    ...history,
    steps: {
      ...keepKeys(history.steps, isOfOtherPart),
      ...Object.fromEntries(done.map((step) => [step, 'complete'] as const)),
    },
    verdicts: keepKeys(history.verdicts, isKept),
    passes: keepKeys(history.passes, isKept),
    stepStamps: keepKeys(history.stepStamps, isOfOtherPart),
    failureStamps: keepKeys(history.failureStamps, isOfOtherPart),
    failing: keepKeys(history.failing, isOfOtherPart),
    starts: keepKeys(history.starts, isOfOtherPart),
    claims: keepKeys(history.claims, isOfOtherPart),
    rows: [],
  };
}
