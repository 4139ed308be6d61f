import { createSplitPuts } from '#kit/lab4';
import { defineScenario, varyGroupSize, type ShardStory } from '#kit/lab5';
import { OVER_128 } from '#kit/wide';

type Operation = Parameters<ShardStory['call']>[1];

/** Moves a shard over a hundred times. c2 stays idle until the end, so its map is very stale. */
async function moveAgainAndAgain(story: ShardStory): Promise<void> {
  for (let i = 0; i <= OVER_128; i++) {
    await story.move(0, i % 2 === 0 ? 'g2' : 'g1');
    if (i % 13 === 0) await story.append('c1');
  }
  // Reading so many configurations may take longer than the 6-second progress limit. Start a
  // harmless fault, because the limit doesn't apply during faults.
  story.nemesis.beginFault({ kind: 'slow-disk', node: 's1', factor: 2 });
  for (let tries = 0; tries < 3; tries++) await story.get('c2');
}

/** Runs the puts, then moves shard 0 to g2. Keep values short, since a shard's limit is 4 KB. */
async function moveWithData(story: ShardStory, puts: readonly Operation[]): Promise<void> {
  for (const put of puts) await story.call('c1', put);
  await story.move(0, 'g2');
}

const createManyPuts = (): Operation[] =>
  Array.from({ length: OVER_128 }, (_, i) => ({ op: 'put', key: `a${i}`, value: `${i}` }));

const CASES = {
  manyMoves: { seeds: [2], every: 10, name: 'the shard moves over a hundred times' },
  manyKeys: { seeds: [3], every: 10, name: 'the shard moves with 130 more keys' },
  similarKeys: { seeds: [4], every: 10, name: 'different puts look equal when joined' },
};

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'a shard keeps all its data as it moves, even when it returns to an earlier group.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  cases: CASES,
  witnesses: { back: 'a shard came back to its first owner' },
  async run(story) {
    story.startCluster({ groups: 2, servers: varyGroupSize(story) });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    for (const key of ['a', 'i', 'q']) await story.put('c1', { key });
    await story.move(0, 'g2');
    await story.put('c2', { key: 'a' });
    await story.put('c2', { key: 'i' }, null);
    await story.put('c2', { key: 'y' });
    await story.move(0, 'g1');
    story.witness('back', story.map.newest.shards[0] === 'g1');
    for (const key of ['a', 'i', 'q', 'y']) await story.append('c1', { key });
    if (story.isCase(CASES.manyMoves)) await moveAgainAndAgain(story);
    if (story.isCase(CASES.manyKeys)) await moveWithData(story, createManyPuts());
    if (story.isCase(CASES.similarKeys)) await moveWithData(story, createSplitPuts());
  },
});
