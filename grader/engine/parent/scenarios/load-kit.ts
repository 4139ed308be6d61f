import { prepareKit, type LabKit } from '../../../kit/lab-kit.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { describeLoadError } from './describe-load-error.ts';

/** Says what is wrong with the `kit` export, which may not have been type-checked. */
function findKitProblem(kit: LabKit | undefined, { parts }: Lab): string | undefined {
  if (!Array.isArray(kit?.rules?.rules) || !Array.isArray(kit.rules.monitors))
    return 'kit: expected export const { kit, defineScenario } = defineKit({ rules: [ … ] })';
  const steps = parts.flatMap((part) => [part.id, ...part.steps.map(({ id }) => id)]);
  const rules: LabKit['rules']['rules'] = kit.rules.rules;
  const stray = rules.find(({ from }) => from !== 'A' && !steps.includes(from));
  if (!stray || !kit.isStrict) return undefined;
  return `from: the rule ${stray.id} starts at ${stray.from}, but the lab has ${steps.join(', ')}`;
}

/** Loads a lab's rules and scenario API. @throws UsageError if they have a mistake */
export async function loadLabKit(lab: Lab): Promise<LabKit> {
  const { folder } = lab;
  const createError = (problem: string): UsageError =>
    new UsageError(`grader/labs/${folder}/story/index.ts: ${problem}`);
  // Keep the path inline, so that the bundler can expand it.
  const loading = import(`../../../labs/${folder}/story/index.ts`) as Promise<{ kit: LabKit }>;
  const { kit } = await loading.catch((error: unknown) => {
    throw createError(describeLoadError(error as Error, 'story/index.ts'));
  });
  const problem = findKitProblem(kit, lab);
  if (problem !== undefined) throw createError(problem);
  return prepareKit(kit, folder);
}
