import type { Millis, NodeId } from '#harness';
import type { Change, GroupId, Shard } from '../../../../labs/lab5-sharding/types.ts';
import { endsWithBareMajority, sleepThroughFaults } from '../../../kit/bare-majority.ts';
import type { ShardStory } from './shard-story.ts';

/** Picks a random move, join or leave. */
function drawChange(
  { dice, map, serversOf }: ShardStory,
  groups: readonly GroupId[],
  shards: readonly Shard[],
): Change {
  const to = dice.pick(groups);
  if (dice.chance(0.6)) return { move: dice.pick(shards), to };
  return to in map.newest.groups ? { leave: [to] } : { join: serversOf([to]) };
}

/** Has each controller make random changes to the map, one at a time, until the given time. */
export async function changeMapsUntil(
  story: ShardStory,
  controllers: readonly NodeId[],
  groups: readonly GroupId[],
  until: Millis,
  shards: readonly Shard[] = [0, 1, 2],
): Promise<void> {
  const work = async (controller: NodeId): Promise<void> => {
    while (story.now() < until) {
      await story.sleep(story.dice.between(20, 200));
      if (story.now() >= until) continue;
      await waitForAnswer(story, controller, () =>
        story.changeMap(drawChange(story, groups, shards), controller),
      );
    }
  };
  await Promise.all(controllers.map(work));
}

/**
 * Repeats `runRound` until `isEnough` returns true, at most four times. A slow but correct
 * controller may need more than one round to make enough progress.
 */
export async function repeatRounds(
  isEnough: () => boolean,
  runRound: (isFirst: boolean) => Promise<void>,
): Promise<void> {
  for (let round = 0; round < 4 && !isEnough(); round++) await runRound(round === 0);
}

/**
 * Waits for a round of faults to end, heals the cluster, and waits for `traffic` to finish. If the
 * final check will run with only a bare majority connected, the last round instead stops at a
 * random time and doesn't heal the cluster.
 */
export async function endRound(
  story: ShardStory,
  until: Millis,
  isLast: () => boolean,
  traffic: readonly Promise<void>[],
): Promise<void> {
  await sleepThroughFaults(story, until - story.now());
  if (endsWithBareMajority(story, { shape: 'swarm' }) && isLast()) return;
  await story.sleep(Math.max(0, until - story.now()));
  await story.healCluster();
  await Promise.all(traffic);
}

/** The scenario stops waiting after this long, and leaves slow calls to the progress rules. */
const MAX_ANSWER_TIME: Millis = 20_000;

/** Calls `ask` if the node is up, and waits for a result, a crash or a timeout. */
export async function waitForAnswer(
  story: ShardStory,
  node: NodeId,
  ask: () => Promise<unknown>,
): Promise<void> {
  const life = story.world.nodes.get(node)?.life;
  if (!life) return;
  const answer = { hasArrived: false };
  void ask().then(() => void (answer.hasArrived = true));
  const hasEnded = (): boolean => answer.hasArrived || story.world.nodes.get(node)?.life !== life;
  await story.until(hasEnded, MAX_ANSWER_TIME);
}
