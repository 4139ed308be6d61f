/**
 * Finds the steps of a dependency that don't work, although no `todo` call in the bundle says so.
 * Some steps only change earlier code, so it takes a trial run to tell. The trial can't tell an
 * unwritten step from a buggy one, and treats both alike.
 */
import type { Lab } from '../../kit/manifest.ts';
import { GraderFault } from '../faults/grader-fault.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import {
  BundleError,
  OverloadBundleError,
  type SubmissionBundle,
} from '../loader/bundle-submission.ts';
import { findNeededSteps, type MissingStep } from './dependency-labs.ts';

/**
 * Skips the trial if every part that needs the dependency already needs a step in `missing`.
 * @param bundleAlone bundles the dependency as a program of its own
 */
export async function trySteps(
  { parts }: Lab,
  dependency: Lab,
  missing: readonly MissingStep[],
  bundleAlone: () => Promise<SubmissionBundle>,
  runner: TaskRunner,
): Promise<MissingStep[]> {
  const needs = parts
    .filter((part) => findNeededSteps(part, missing).every(({ lab }) => lab !== dependency))
    .flatMap((part) => part.needs[dependency.id] ?? []);
  if (needs.length === 0) return [];

  const bundle = await bundleAlone().catch((error: unknown) => {
    // The whole submission has built, so it can be graded even if this lab can't run alone.
    if (error instanceof BundleError && !(error instanceof OverloadBundleError)) return undefined;
    throw error;
  });
  const outcome = bundle && (await runner.run(bundle, { type: 'trial', lab: dependency.id }));
  if (outcome?.kind === 'broken')
    throw new GraderFault(`Can't check the steps of ${dependency.id}: ${outcome.error}`);
  // If the program hangs or throws instead, the scenarios will report that.
  if (outcome?.kind !== 'result') return [];

  return outcome.result.lackedSteps
    .filter(({ step }) => needs.some((prefix) => step.startsWith(prefix)))
    .map((lacked) => ({ lab: dependency, ...lacked }));
}
