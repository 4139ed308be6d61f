/**
 * Tests that a program makes progress with only a bare majority of its servers connected. Healing
 * every link or restarting servers can hide a stuck node. Some randomized runs therefore end with
 * the smallest possible majority, in which every server has to take part.
 */
import { createDice, type Millis, type NodeId } from '#harness';
import { minorityFaultId } from './minority.ts';
import type { OngoingFault } from './nemesis.ts';
import type { Scenario } from './scenario.ts';
import type { Story } from './story.ts';
import { seedNumber } from './wide/scales.ts';

export type BareMajority = OngoingFault & {
  /** The servers that stay connected, from all groups. */
  readonly core: readonly NodeId[];
  readonly minority: readonly NodeId[];
};

/**
 * Selects two out of every five seeds. Other settings cycle through 2 to 4 options by seed, so a
 * period of five ensures that every option is also tested with a bare majority.
 */
const isMajoritySeed = (story: Story): boolean => [0, 3].includes(seedNumber(story) % 5);

/** Whether this run's final check should begin with `keepBareMajority`. */
export const endsWithBareMajority = (story: Story, { shape }: Pick<Scenario, 'shape'>): boolean =>
  shape === 'swarm' && isMajoritySeed(story);

/**
 * Waits for a randomized scenario's faults, which last for `duration`. Call this as the scenario's
 * last wait. If the run will end with a bare majority, it returns early, at a random time.
 */
export function sleepThroughFaults(story: Story, duration: Millis): Promise<void> {
  if (!isMajoritySeed(story)) return story.sleep(duration);
  return story.sleep(duration * createDice(story.seed, 'end of faults').between(0.6, 1));
}

/**
 * Stops all faults, picks a random majority of each group (the core), isolates the other servers
 * until `end` is called, and declares a calm period. Crashed servers restart, but running ones
 * don't. Nodes outside the groups stay connected to the core.
 * Start clients before calling this, because nodes added afterward can reach the isolated servers.
 * @param preferred servers to pick first for the core
 */
export function keepBareMajority(
  { world, nemesis, seed }: Story,
  groups: readonly (readonly NodeId[])[],
  preferred: readonly NodeId[] = [],
): BareMajority {
  nemesis.stop();
  const dice = createDice(seed, 'bare majority');
  const core = groups.flatMap((group) =>
    dice
      .shuffled(group.filter((id) => world.nodes.get(id)?.life))
      .toSorted((a, b) => Number(preferred.includes(b)) - Number(preferred.includes(a)))
      .slice(0, Math.floor(group.length / 2) + 1),
  );
  const minority = groups.flat().filter((id) => !core.includes(id));
  const reconnects = minority.map((node) =>
    world.beginFault({ kind: 'isolate', node }, { id: minorityFaultId(node) }),
  );
  world.declareCalm();
  const end = (): void => {
    for (const reconnect of reconnects) reconnect();
    world.declareCalm();
  };
  return { core, minority, end };
}
