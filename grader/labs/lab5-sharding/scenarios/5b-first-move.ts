import { defineScenario, varyGroupSize } from '#kit/lab5';

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'when a shard moves, its keys move with it.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  witnesses: { moved: 'four shards with data moved' },
  async run(story) {
    story.startCluster({ groups: 2, servers: varyGroupSize(story) });
    story.startClients(['c1', 'c2'], 8);
    await story.join(['g1']);
    const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
    const appendAll = (client: string): Promise<unknown> =>
      Promise.all(keys.map((key, clerk) => story.append(client, { key, clerk })));
    // Register every clerk with g1, because IDs needn't be unique across groups until step B4.
    await appendAll('c1');
    await appendAll('c2');
    const num = await story.join(['g2']);
    story.witness('moved', story.map.movesOf(num).length === 4);
    await appendAll('c2');
    await story.leave(['g1']);
  },
});
