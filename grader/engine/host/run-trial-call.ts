import { World } from '#harness';
import { createBoot } from '../../kit/lab-kit.ts';
import type { ResultOf, TrialCallTask } from './protocol.ts';
import type { TaskContext } from './task-context.ts';

/** Enough for a node to start. The call doesn't have to return. */
const LIMITS = { time: 1000, events: 10_000 };

/** Runs a trial call. It doesn't use the host's lab, so it also works for a dependency. */
export async function runTrialCall(
  { config, method }: TrialCallTask,
  { program, watchdog }: TaskContext,
): Promise<ResultOf<TrialCallTask>> {
  const world = new World({ seed: 'trial call', limits: LIMITS, watchdog });
  const todoSteps: string[] = [];
  world.observe((event) => {
    if (event.type === 'bug' && event.error.step) todoSteps.push(event.error.step);
  });
  const boot = createBoot(program, () => config as object);
  await world.run(async () => {
    world.addNode('n1', boot);
    world.startNode('n1');
    await world.sleep(1);
    await world.invoke('n1', method);
  });
  return { todoSteps };
}
