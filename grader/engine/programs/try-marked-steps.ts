/**
 * Finds the unwritten steps of a dependency that no `todo` call in the bundle gives away. The
 * skeleton marks some steps only with a comment, or with a `todo` in a helper that nothing calls
 * yet. Finished programs often have such leftovers too, so a trial run must confirm each one.
 * Students also delete these marks, so the trial covers every step up to the last marked one.
 */
import type { Lab } from '../../kit/manifest.ts';
import { GraderFault } from '../faults/grader-fault.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import type { SubmissionBundle } from '../loader/bundle-submission.ts';
import type { StudentSource } from '../recording/recording.ts';
import { findNeededSteps, isFileOf, type MissingStep } from './dependency-labs.ts';
import { listStepMarks } from './step-marks.ts';

const listMarkedSteps = (lab: Lab, { files }: StudentSource): MissingStep[] =>
  files.flatMap((source) => {
    if (!source || !isFileOf(lab, source.file)) return [];
    return source.lines.flatMap((text, index) => {
      const place = { file: source.file, line: index + 1, column: 1, name: '' };
      return listStepMarks(new Map([[source.file, text]])).map(({ step }) => ({
        lab,
        step,
        place,
      }));
    });
  });

/**
 * Skips the trial if the parts that need the doubtful steps already need a step in `missing`.
 * @param bundleAlone bundles the dependency as a program of its own
 */
export async function tryMarkedSteps(
  { parts }: Lab,
  dependency: Lab,
  source: StudentSource,
  missing: readonly MissingStep[],
  bundleAlone: () => Promise<SubmissionBundle>,
  runner: TaskRunner,
): Promise<MissingStep[]> {
  const marked = listMarkedSteps(dependency, source).filter((mark) =>
    parts.some((part) => findNeededSteps(part, [mark]).length > 0),
  );
  const isDoubtful = (stepOrPart: string): boolean => marked.some(({ step }) => step >= stepOrPart);
  const needs = parts
    .filter((part) => findNeededSteps(part, missing).every(({ lab }) => lab !== dependency))
    .flatMap((part) => part.needs[dependency.id] ?? []);
  if (!needs.some(isDoubtful)) return [];
  const outcome = await runner.run(await bundleAlone(), { type: 'trial', lab: dependency.id });
  if (outcome.kind === 'broken')
    throw new GraderFault(`Can't check the steps of ${dependency.id}: ${outcome.error}`);
  // If the program hangs or throws instead, the scenarios will report that.
  const lacking = outcome.kind === 'result' ? outcome.result.todoSteps : [];
  return lacking
    .filter((id) => isDoubtful(id) && needs.some((prefix) => id.startsWith(prefix)))
    .map(
      (id) =>
        marked.find(({ step }) => step === id) ?? { lab: dependency, step: id, isUnmarked: true },
    );
}
