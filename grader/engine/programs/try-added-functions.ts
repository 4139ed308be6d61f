import type { Lab } from '../../kit/manifest.ts';
import { GraderFault } from '../faults/grader-fault.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import { bundleSubmission } from '../loader/bundle-submission.ts';
import type { Dependencies } from '../loader/program-folder.ts';
import { findNeededSteps, listLabFiles, type MissingStep } from './dependency-labs.ts';

/**
 * Runs a student's dependency in the sandbox, and returns the steps whose added function it lacks.
 * Skips a step if no part needs it, or if those parts already need a step in `missing`.
 */
export async function tryAddedFunctions(
  { parts }: Lab,
  dependency: Lab,
  programs: Dependencies,
  missing: readonly MissingStep[],
  runner: TaskRunner,
): Promise<MissingStep[]> {
  const found: MissingStep[] = [];
  const { [dependency.id]: program, ...others } = programs;
  for (const [step, call] of Object.entries(dependency.trialCalls ?? {})) {
    const candidate = { lab: dependency, step };
    const steps = [...missing, candidate];
    const matters = parts.some((part) => findNeededSteps(part, steps).includes(candidate));
    if (!program || !matters) continue;
    const bundle = await bundleSubmission(program.entry, listLabFiles(dependency), others);
    const outcome = await runner.run(bundle, { type: 'trialCall', ...call });
    if (outcome.kind === 'broken')
      throw new GraderFault(`Can't check step ${step} of ${dependency.id}: ${outcome.error}`);
    // If the program hangs or throws instead, the scenarios will report that.
    if (outcome.kind === 'result' && outcome.result.todoSteps.includes(step)) found.push(candidate);
  }
  return found;
}
