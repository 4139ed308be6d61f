import { reliableLink, type Millis } from '#harness';
import type { ShardStory } from './shard-story.ts';

/** Makes round trips take up to `roundTrip`: always that long, nearly that long, or any time. */
export function setRoundTrip(story: ShardStory, roundTrip: Millis): void {
  const max = roundTrip / 2;
  const min = max * story.dice.pick([1, 0.8, 0.05]);
  // The nemesis would count this as a fault, and suspend the time limits.
  story.world.setDials({ ...reliableLink, latency: { kind: 'uniform', min, max } });
}

/** Crashes a random server in each group of three, which leaves the network calm. */
export function crashMinorities(story: ShardStory): void {
  for (const servers of Object.values(story.serversOf(story.groupIds)))
    if (servers.length > 1) story.crash(story.dice.pick(servers));
}
