/** Waits for the job at the end of a scenario. The `finishes` rule enforces the deadline. */
import type { Millis } from '#harness';
import { COORDINATOR, type MapReduceStory } from './map-reduce-story.ts';

/** Longer than any job's deadline, so `finishes` reports a stuck job before the wait times out. */
const MAX_WAIT: Millis = 12 * 3_600_000;
/** How long the run continues after the job, so that late attempts can reach the output files. */
const AFTERMATH: Millis = 500;

/** Requires the job to finish while the current faults last, such as a worker that stays down. */
export async function finishWithoutRescue(story: MapReduceStory): Promise<void> {
  story.world.declareCalm();
  await story.until(() => story.isDoneSinceRestart, MAX_WAIT);
}

export async function runFinalCheck(story: MapReduceStory): Promise<void> {
  story.nemesis.stop();
  const isUp = (id: string): boolean => Boolean(story.world.nodes.get(id)?.life);
  // The scenario started no job, or permanently crashed the nodes that the job needs.
  if (!isUp(COORDINATOR) || !story.workers.some(isUp))
    return story.markUnfinished('it needs a running coordinator and worker');
  if (!(await story.until(() => story.isDoneSinceRestart, MAX_WAIT)))
    story.markUnfinished("the job didn't end");
  await story.sleep(AFTERMATH);
}
