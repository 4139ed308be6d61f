import { World } from '#harness';
import { createBoot } from '../../../kit/lab-kit.ts';
import type { ResultOf, TrialTask } from '../../protocol/messages.ts';
import type { TaskContext } from './task-context.ts';

/** Runs a program outside of any scenario, and returns the steps that it lacks. */
export async function runTrial(
  task: TrialTask,
  { program, watchdog }: TaskContext,
): Promise<ResultOf<TrialTask>> {
  const world = new World({ seed: 'trial', watchdog });
  const lackedSteps: ResultOf<TrialTask>['lackedSteps'] = [];
  world.observe((event) => {
    if (event.type === 'bug' && event.error.step) lackedSteps.push({ step: event.error.step });
  });
  await world.run(async () => {
    const boot = createBoot(program, () => task.config as object);
    world.addNode('n1', boot);
    world.startNode('n1');
    await world.sleep(1);
  });
  return { lackedSteps };
}
