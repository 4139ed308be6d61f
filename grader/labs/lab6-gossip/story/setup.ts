/** The parts of a Lab 6 run that vary by seed, in scenarios with `variesSetup`. */
import { createDice, type Millis } from '#harness';
import { copyMessages } from '../../../kit/copy-messages.ts';
import { OVER_10 } from '../../../kit/wide/index.ts';
import type { Cast, GossipStory } from './gossip-story.ts';

type SetupOptions = {
  /** The number of running replicas, if the scenario depends on it. By default, 3 to 5. */
  readonly replicas?: number;
  /**
   * Whether the setup may make extra writes before the scenario starts. Set it to false if the
   * scenario itself needs all 200 writes allowed in a run.
   */
  readonly allowsBacklog?: boolean;
};

/**
 * Messages are duplicated only for this long after each write. Holding back a duplicate restarts
 * the 30 s deadline, and scenarios wait only slightly longer than 30 s, so the window must be
 * short.
 */
const COPY_WINDOW: Millis = 300;

/** Duplicates some messages sent just after a write. The final check delivers the duplicates. */
function copyGossip(story: GossipStory): void {
  const dice = createDice(story.seed, 'late copies');
  let wroteAt = -Infinity;
  story.on('invoke', ({ method, at }) => {
    if (method === 'write') wroteAt = at;
  });
  const shouldCopy = (): boolean => story.now() < wroteAt + COPY_WINDOW && dice.chance(0.5);
  story.deliverLateCopies = copyMessages(story, shouldCopy);
}

/** Adds items to a cart that no scenario writes to, so later writes can't hide their loss. */
async function addBacklog(story: GossipStory, replicas: Cast, count: number): Promise<void> {
  const node = createDice(story.seed, 'backlog').pick(replicas);
  for (let i = 1; i <= count; i++) await story.add(node, 'backlog', `old${i}`);
}

/**
 * Starts the replicas, and returns the running ones in random order. With `variesSetup`, the seed
 * decides their number, whether they hold earlier writes, whether one more replica stays down until
 * the faults end, and whether the final check repeats old messages.
 */
export async function setUpReplicas(story: GossipStory, options: SetupOptions = {}): Promise<Cast> {
  const { replicas = story.vary('replicas', [3, 3, 3, 5, 3, 4, 3]), allowsBacklog = true } =
    options;
  const hasFaults = story.step >= 'A2';
  const hasAbsentee = story.vary('absent replica', [false, false, false, false, true]);
  const all = story.startReplicas(replicas + Number(hasFaults && hasAbsentee && replicas < 5));
  for (const node of all.slice(replicas)) story.nemesis.crash(node);
  const running = all.slice(0, replicas) as unknown as Cast;
  if (allowsBacklog) await addBacklog(story, running, story.vary('backlog', [0, 0, OVER_10, 0]));
  if (hasFaults && story.hasFinalCheck && story.vary('late copies', [false, true]))
    copyGossip(story);
  return running;
}

/** Whether the final writes go to the scenario's own keys, instead of to a new cart. */
export const reusesKeys = (story: GossipStory): boolean =>
  story.replicas.length <= 5 && story.vary('final keys', [false, true]);
