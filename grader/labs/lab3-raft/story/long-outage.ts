/** Outages that last longer than the RPC timeout or the election timeout. */
import type { FaultKind, Millis, NodeId } from '#harness';
import { drawDuration } from '../../../kit/wide/index.ts';
import type { RaftStory } from './raft-story.ts';

/** Longer than the default RPC timeout of 7 s, even on a clock that runs 6% slow. */
const OVER_RPC_TIMEOUT: Millis = 7500;

/** Pauses all servers for longer than the RPC timeout. This is very cheap to simulate. */
export async function outlastTimeouts(story: RaftStory): Promise<void> {
  const lasting = drawDuration(story.dice, OVER_RPC_TIMEOUT, 180_000);
  story.note(`All servers are paused for ${Math.round(lasting / 1000)} s.`);
  for (const node of story.serverIds)
    story.nemesis.beginFault({ kind: 'pause', node }, { for: lasting });
  await story.sleep(lasting + story.dice.between(1, 300));
}

/** Isolates every server for longer than the maximum election timeout. */
export async function isolateAll(story: RaftStory): Promise<void> {
  for (const node of story.serverIds) story.nemesis.isolate(node);
  await story.sleep(story.dice.between(1300, 1800));
}

/** Applies `fault` while `meanwhile` runs, and then for longer than the RPC timeout. */
export async function keepAway(
  story: RaftStory,
  fault: FaultKind & { readonly node: NodeId },
  max: Millis,
  meanwhile?: () => Promise<unknown>,
): Promise<void> {
  const away = story.nemesis.beginFault(fault);
  await meanwhile?.();
  await story.sleep(drawDuration(story.dice, OVER_RPC_TIMEOUT + 500, max));
  away.end();
}
