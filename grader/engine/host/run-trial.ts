import { World } from '#harness';
import { createBoot } from '../../kit/lab-kit.ts';
import type { ResultOf, TrialTask } from './protocol.ts';
import type { TaskContext } from './task-context.ts';

/** Starts one node outside of any scenario, and returns the `todo` steps that it reaches. */
export async function runTrial(
  { config }: TrialTask,
  { program, watchdog }: TaskContext,
): Promise<ResultOf<TrialTask>> {
  const world = new World({ seed: 'trial', watchdog });
  const todoSteps: string[] = [];
  world.observe((event) => {
    if (event.type === 'bug' && event.error.step) todoSteps.push(event.error.step);
  });
  const boot = createBoot(program, () => config as object);
  await world.run(async () => {
    world.addNode('n1', boot);
    world.startNode('n1');
    await world.sleep(1);
  });
  return { todoSteps };
}
