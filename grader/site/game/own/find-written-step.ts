import type { SubmissionBundle } from '../../../engine/parent/bundle/bundle-submission.ts';
import { findMissingSteps } from '../../../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { listStepMarks } from '../../../programs/answers/step-marks.ts';

type Files = Readonly<Record<string, string>>;

/** The labs that have a board. Each has a file in this folder. */
export const BOARD_LABS: readonly string[] = ['lab1', 'lab3', 'lab4'];

type Work = {
  /** Like `skeletons`, these are keyed by their paths in the bundle. */
  readonly files: Files;
  readonly skeletons: Files;
  /** The steps that have passed at some time. */
  readonly passed: readonly string[];
};

/**
 * Finds the last step that a student has written: one that has passed, or whose `todo` they have
 * replaced. Files that the program doesn't use are ignored. Returns '' if there is none.
 */
export function findWrittenStep(lab: Lab, program: SubmissionBundle, work: Work): string {
  const listMarks = (files: Files, isUsed: (file: string) => boolean) =>
    listStepMarks(
      new Map(Object.entries(files).filter(([file]) => file.includes(lab.folder) && isUsed(file))),
    );
  // The grader sees neither a step that has only a comment, nor a helper that isn't called yet.
  const left = listMarks(work.files, (file) => program.inputs.includes(file));
  const [firstLeft] = [...findMissingSteps(lab, program), ...left]
    .map(({ step }) => step)
    .toSorted();
  const marked = listMarks(work.skeletons, () => true).map(({ step }) => step);
  const isWritten = (step: string): boolean =>
    work.passed.includes(step) ||
    (marked.includes(step) && (firstLeft === undefined || step < firstLeft));
  return lab.parts.flatMap(({ steps }) => steps.map(({ id }) => id)).findLast(isWritten) ?? '';
}
