/** Outages that last longer than a call waits for its reply. */
import type { FaultKind, Millis, NodeId } from '#harness';
import { drawDuration } from '../../../kit/wide/index.ts';
import type { RaftStory } from './raft-story.ts';

/** `env.rpc.call` gives up after 7 s, even on a slow clock. */
const LONGER_THAN_A_CALL: Millis = 7500;

/** All servers stand still, so every call without a reply ends. This costs almost no events. */
export async function outlastTimeouts(story: RaftStory): Promise<void> {
  const lasting = drawDuration(story.dice, LONGER_THAN_A_CALL, 180_000);
  story.note(`All servers are paused for ${Math.round(lasting / 1000)} s.`);
  for (const node of story.serverIds)
    story.nemesis.beginFault({ kind: 'pause', node }, { for: lasting });
  await story.sleep(lasting + story.dice.between(1, 300));
}

/** Each server is alone for longer than the longest timeout, so each timer must run out. */
export async function isolateAll(story: RaftStory): Promise<void> {
  for (const node of story.serverIds) story.nemesis.isolate(node);
  await story.sleep(story.dice.between(1300, 1800));
}

/** Keeps a server away while `meanwhile` runs, and then for longer than a call waits. */
export async function keepAway(
  story: RaftStory,
  fault: FaultKind & { readonly node: NodeId },
  max: Millis,
  meanwhile?: () => Promise<unknown>,
): Promise<void> {
  const away = story.nemesis.beginFault(fault);
  await meanwhile?.();
  await story.sleep(drawDuration(story.dice, LONGER_THAN_A_CALL + 500, max));
  away.end();
}
