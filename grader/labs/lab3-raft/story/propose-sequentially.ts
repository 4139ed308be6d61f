import type { Millis } from '#harness';
import type { RaftStory } from './raft-story.ts';

/** Longer than the rules' deadline for applying a command, so that a rule fails first. */
const APPLY_TIMEOUT: Millis = 1600;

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
    if (!(await story.until(() => story.isApplied(accepted.command), APPLY_TIMEOUT))) return false;
  }
  return true;
}
