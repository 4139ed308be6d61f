import type { RaftStory } from './raft-story.ts';
import { waitForApply } from './waits.ts';

/**
 * Proposes `count` commands, waiting for all running servers to apply each one before the next.
 * Returns false as soon as a command isn't accepted or applied in time.
 */
export async function proposeSequentially(
  story: RaftStory,
  count: number,
  bytes = 0,
): Promise<boolean> {
  for (let n = 0; n < count; n++) {
    const accepted = await story.proposeToLeader(story.nextCommand().padEnd(bytes, '.'), 1000);
    if (!accepted) return false;
    if (!(await waitForApply(story, accepted.command))) return false;
  }
  return true;
}
