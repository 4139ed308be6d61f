/**
 * Uses the seed to choose settings that a scenario leaves open, such as the group size. Seed 1 gets
 * the simplest settings.
 */
import type { Intervention, NodeId } from '#harness';
import { askUntilAnswered, keepLateRequests } from '#kit/lab4';
import type { Key } from '#lab4';
import { shardOf, type GroupId, type Shard } from '../../../../labs/lab5-sharding/types.ts';
import { hasFinalCheck, lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { fillLog } from './fill-log.ts';
import { formatStep } from './labels.ts';
import type { ShardStory } from './shard-story.ts';
import { parseStep } from './wire.ts';

/**
 * Picks the `servers` option for `startCluster`. Use it only if the scenario doesn't depend on
 * server IDs. Groups of three are much slower to simulate, so scripted scenarios use them on only
 * one seed in eight.
 */
export const varyGroupSize = (story: ShardStory, shape: Scenario['shape'] = 'story'): number =>
  story.vary('servers per group', shape === 'swarm' ? [1, 1, 1, 1, 3] : [1, 1, 1, 1, 3, 1, 1, 1]);

/** On half of the seeds, makes a group that is about to crash save a snapshot with `fillLog`. */
export async function varySnapshot(
  story: ShardStory,
  client: NodeId,
  group: GroupId,
): Promise<void> {
  if (story.vary('snapshot', [false, true])) await fillLog(story, client, group);
}

/** Whether the final check migrates a shard before it reads. */
export const varyLastMove = (story: ShardStory): boolean =>
  story.vary('last move', [false, false, true, false]);

type LateStep = { readonly shard: Shard; readonly copy: Intervention };
const lateSteps = new WeakMap<ShardStory, Map<string, LateStep>>();
/** How many duplicates to deliver: the last few for one shard, plus a few picked at random. */
const LATEST_STEPS = 6;
const RANDOM_STEPS = 3;

/**
 * On some seeds, holds duplicates of requests for the final check to deliver. Only includes the
 * kinds of duplicates that a program must handle at the scenario's step.
 */
export function keepLateDuplicates(story: ShardStory, scenario: Scenario): void {
  // Randomized scenarios hold their own copies, and a message can be intercepted only once.
  if (!hasFinalCheck(scenario) || scenario.shape === 'swarm') return;
  if (lastStepOf(scenario) >= 'B4') keepLateRequests(story);
  if (lastStepOf(scenario) >= 'C1') keepLateSteps(story);
}

function keepLateSteps(story: ShardStory): void {
  const held = new Map<string, LateStep>();
  lateSteps.set(story, held);
  let isEnabled: boolean | undefined;
  story.on('send', ({ node, to, number, message, forged }) => {
    isEnabled ??= story.vary('late steps', [false, true, true, false]);
    const step = isEnabled && !forged && parseStep(message);
    if (!step || !lateSteps.has(story)) return;
    const id = `${formatStep(step)} to ${to}`;
    // Duplicate each step only once, because holding a duplicate resets the progress deadlines.
    if (held.get(id)?.copy.count) return;
    // This bypasses the nemesis, which would release the copy when the faults end.
    const copy = story.world.intervene({ kind: 'hold', copy: true }, { from: node, to, number });
    held.set(id, { shard: step.args.shard, copy });
  });
}

/**
 * Delivers duplicates of earlier freezes, installs and deletes in random order, mostly for the
 * shard of `key`. It may first remove that key, which a repeated install must not bring back.
 */
export async function deliverLateSteps(
  story: ShardStory,
  key: Key,
  listServers: () => readonly NodeId[],
): Promise<void> {
  const { dice } = story;
  const held = [...(lateSteps.get(story)?.values() ?? [])];
  lateSteps.delete(story);
  if (held.length === 0) return;
  // Remove the key only on some seeds. The others need it to detect a duplicate request that
  // wrongly empties the shard.
  if (!story.hasTransactions && story.vary('removed key', [false, true]))
    await askUntilAnswered(story, listServers, () => ({ op: 'put', key, value: null }));
  const latest = held.filter(({ shard }) => shard === shardOf(key)).slice(-LATEST_STEPS);
  const sample = dice.shuffled(held).slice(0, RANDOM_STEPS);
  for (const { copy } of dice.shuffled([...latest, ...sample])) copy.release();
  await story.waitForRequests(15);
}
