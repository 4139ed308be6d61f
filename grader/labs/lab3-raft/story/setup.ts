/** Lab 3's per-seed variations. They are kept out of `RaftStory`, which Labs 4 and 5 extend. */
import { createDice, type Intervention, type RpcMessage } from '#harness';
import { isFields } from '../../../kit/values.ts';
import { hasFinalCheck, lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import type { RaftStory } from './raft-story.ts';

const MAX_COPIES = 12;

/** Picks a cluster size by seed, for scenarios that work with any number of servers. */
export const varyClusterSize = (story: RaftStory): number =>
  story.vary('cluster size', [3, 2, 4, 3, 5]);

/** Picks, by seed, how many committed entries a follower has yet to apply. */
export const varyBacklog = (story: RaftStory): number => story.vary('backlog', [0, 40, 0, 75]);

export type LastDisturbance = 'none' | 'late repeats' | 'restart' | 'snapshot and restart';

/** Whether, at this step, a server must be able to recover all of its state after a restart. */
export const survivesRestart = (step: string): boolean =>
  step === 'A4' || step.startsWith('C') || step >= 'D3';

/** Picks one last fault for the final check to inject after the cluster has recovered. */
export function varyLastDisturbance(story: RaftStory, scenario: Scenario): LastDisturbance {
  // Skip randomized scenarios. They inject their own restarts and late duplicates, and this fault
  // would interfere with those.
  if (scenario.shape === 'swarm') return 'none';
  const step = lastStepOf(scenario);
  const pick = story.vary<LastDisturbance>('last disturbance', [
    'none',
    'late repeats',
    'none',
    'restart',
  ]);
  if (pick !== 'restart') return step < 'A3' ? 'none' : pick;
  if (!survivesRestart(step)) return 'none';
  return step === 'D3' ? 'snapshot and restart' : 'restart';
}

const heldCopies = new WeakMap<RaftStory, Intervention[]>();

/** Keeps copies of a few requests of each method, if the final check is going to replay them. */
export function copyRequests(story: RaftStory, scenario: Scenario): void {
  if (!hasFinalCheck(scenario)) return;
  const dice = createDice(story.seed, 'late repeats');
  const copies: Intervention[] = [];
  const counts = new Map<string, number>();
  let isWanted: boolean | undefined; // `story.vary` works only once the run has begun.
  heldCopies.set(story, copies);
  story.on('send', ({ node: from, to, number, message, forged }) => {
    isWanted ??= varyLastDisturbance(story, scenario) === 'late repeats';
    if (!isWanted || forged || !isFields(message) || message['kind'] !== 'rpc') return;
    const { method } = message as RpcMessage;
    const nth = (counts.get(method) ?? 0) + 1;
    counts.set(method, nth);
    if (copies.length < MAX_COPIES && dice.chance(1 / (nth + 1)))
      copies.push(story.world.intervene({ kind: 'hold', copy: true }, { from, to, number }));
  });
}

export function repeatRequests(story: RaftStory): void {
  for (const copy of story.dice.shuffled(heldCopies.get(story) ?? [])) copy.release();
}
