import { listStepMarks } from '../../../programs/answers/step-marks.ts';

type Files = Readonly<Record<string, string>>;

/** The labs that have a board. Each has a file in this folder. */
export const BOARD_LABS: readonly string[] = ['lab1', 'lab3', 'lab4'];

const listMarks = (files: Files): string[] =>
  listStepMarks(new Map(Object.entries(files))).map(({ step }) => step);

/**
 * Guesses the last step that a student has written: the last one that has ever passed, or else the
 * last one whose `todo` they have replaced. Returns an empty string if there is none.
 * @param steps all of the lab's steps, in order
 */
export function guessWrittenStep(
  steps: readonly string[],
  passed: readonly string[],
  files: Files,
  skeletons: Files,
): string {
  const lastPassed = steps.findLast((step) => passed.includes(step));
  if (lastPassed) return lastPassed;
  const own = Object.keys(skeletons).map((file) => [file, files[file] ?? skeletons[file] ?? '']);
  const [firstLeft] = listMarks(Object.fromEntries(own) as Files).toSorted();
  const marked = listMarks(skeletons);
  const isReplaced = (step: string): boolean => firstLeft === undefined || step < firstLeft;
  return steps.findLast((step) => marked.includes(step) && isReplaced(step)) ?? '';
}
