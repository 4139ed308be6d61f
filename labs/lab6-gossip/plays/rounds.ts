/** Note 25: how many rounds of gossip a write needs. */
import { defineExperiment } from '#kit';
import type { GossipStory } from '#kit/lab6';
import { repeat, type Program } from './define.ts';

const ROUND = 100;
const WRITES = 10;

type Direction = 'push' | 'pull';

/**
 * Writes are made one at a time, so a replica only needs to count them.
 * @param counts the number of writes that each replica has
 */
const createGossip =
  (direction: Direction, counts: Map<string, number>): Program =>
  (env, replicas) => {
    const peers = replicas.filter((id) => id !== env.id);
    const count = (): number => counts.get(env.id) ?? 0;
    env.net.receive((message, from) => {
      if (message === 'ask') env.net.send(from, count());
      else counts.set(env.id, Math.max(count(), message as number));
    });
    repeat(env, ROUND, () => {
      const partner = peers[Math.floor(env.random() * peers.length)] ?? env.id;
      env.net.send(partner, direction === 'push' ? count() : 'ask');
    });
    return {
      read: () => ({ found: count(), token: null }),
      write() {
        counts.set(env.id, count() + 1);
        return { token: null };
      },
    };
  };

async function countRounds(story: GossipStory, size: number, direction: Direction) {
  const counts = new Map<string, number>();
  story.startReplicas(size, { program: createGossip(direction, counts) });
  await story.sleep(ROUND / 2);
  let rounds = 0;
  for (let write = 1; write <= WRITES; write++) {
    await story.increment('n1', 'news', 1);
    for (; story.replicas.some((id) => counts.get(id) !== write); rounds++)
      await story.sleep(ROUND);
  }
  return (rounds / WRITES).toFixed(1);
}

export const rounds = defineExperiment<GossipStory>({
  id: 'rounds',
  opening:
    'One replica has a new write. In each round, every replica chooses one partner at random. ' +
    'It either sends this partner what it has (push), or asks what the partner has (pull). The ' +
    `table shows how many rounds a write takes to reach all replicas (mean of ${WRITES} writes).`,
  question: 'With 3 replicas, it takes about 2 rounds. How many does it take with 24?',
  choices: ['About 8', 'About 16', 'About 50'],
  correct: 'About 8',
  answer:
    'About 8. Doubling the number of replicas adds only about two rounds, and the work per ' +
    'replica in each round stays the same.',
  curves: ['push', 'pull'],
  async measure(runStory) {
    const rows = [['replicas', 'push', 'pull']];
    for (const size of [3, 6, 12, 24]) {
      const row = [String(size)];
      for (const direction of ['push', 'pull'] as const)
        await runStory(async (story) => void row.push(await countRounds(story, size, direction)));
      rows.push(row);
    }
    return rows;
  },
});
