/** Puts a cluster at the edges of the conditions under which the time limits apply. */
import type { Distribution, NodeId } from '#harness';
import { beginSlowCalm } from '../../../kit/wide/index.ts';
import type { KvStory } from './kv-story.ts';

/** Half of the longest round trip that the contract allows. */
const MAX_LATENCY = 50;

/** Starts a calm period on a network whose latency is steady or random, depending on the seed. */
export function varyLatency(story: KvStory): void {
  const latency = story.vary<Distribution>('latency', [
    { kind: 'constant', value: MAX_LATENCY },
    { kind: 'uniform', min: 0.9 * MAX_LATENCY, max: MAX_LATENCY },
    { kind: 'constant', value: story.dice.between(0.5, MAX_LATENCY) },
    { kind: 'uniform', min: 0.5, max: MAX_LATENCY },
  ]);
  beginSlowCalm(story, { latency, loss: 0, duplication: 0 });
}

/** Crashes the largest minority, starting with the leader. `spared` stays up. */
export function crashMinority(story: KvStory, spared?: NodeId): void {
  const victims = story.dice
    .shuffled(story.serverIds.filter((id) => id !== spared))
    .toSorted((a, b) => Number(story.isLeader(b)) - Number(story.isLeader(a)));
  story.crash(...victims.slice(0, Math.floor((story.serverIds.length - 1) / 2)));
}

/** Crashes all running servers except `spared`, and restarts them once their messages are gone. */
export async function restartRunning(story: KvStory, spared?: NodeId): Promise<void> {
  const running = story.serversUp().filter((id) => id !== spared);
  story.crash(...running);
  await story.sleep(2 * MAX_LATENCY);
  story.restart(...running);
}
