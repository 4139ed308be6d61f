import type { Lab } from '../../../kit/manifest.ts';
import { GraderFault } from '../../../util/grader-fault.ts';
import type { TaskRunner } from '../pool/host-pool.ts';
import type { SubmissionBundle } from '../bundle/bundle-submission.ts';
import { findNeededSteps, type MissingStep } from './dependency-labs.ts';

/**
 * Runs a program in the sandbox, and returns the steps whose added function a dependency lacks.
 * Skips a step if the parts that need it already need a step in `missing`.
 */
export async function tryAddedFunctions(
  { parts, trials = [] }: Lab,
  dependency: Lab,
  program: SubmissionBundle,
  missing: readonly MissingStep[],
  runner: TaskRunner,
): Promise<MissingStep[]> {
  const found: MissingStep[] = [];
  for (const { step, config } of trials.filter(({ lab }) => lab === dependency.id)) {
    const candidate = { lab: dependency, step };
    const steps = [...missing, candidate];
    if (!parts.some((part) => findNeededSteps(part, steps).includes(candidate))) continue;
    const outcome = await runner.run(program, { type: 'trial', config });
    if (outcome.kind === 'broken')
      throw new GraderFault(`Can't check step ${step} of ${dependency.id}: ${outcome.error}`);
    // If the program hangs or throws instead, the scenarios will report that.
    const lackedSteps = outcome.kind === 'result' ? outcome.result.lackedSteps : [];
    if (lackedSteps.some((lacked) => lacked.step === step)) found.push(candidate);
  }
  return found;
}
