import { defineScenario } from '#kit/lab5';

export default defineScenario({
  steps: ['B5'],
  points: 4,
  title: 'a group discards the data of a shard that has migrated away.',
  note: '19-sharding#delete',
  shape: 'story',
  extraRules: ['keeps-nothing'],
  witnesses: { saved: 'the old owner saved a snapshot after the move' },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    const stays = story.map.newest.shards.lastIndexOf('g1');
    for (const key of ['a', 'i', 'q', 'y']) await story.put('c1', { key });
    await story.move(0, 'g2');
    story.on('durable', ({ node, cells }) =>
      story.witness('saved', node === 'g1' && 'snapshot' in cells),
    );
    const key = 'abcdefgh'.charAt(stays);
    // More than a log may hold.
    for (let i = 0; i < 64; i++) await story.put('c2', { key });
    await story.settle('c2');
  },
});
