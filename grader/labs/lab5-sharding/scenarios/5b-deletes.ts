import { defineScenario, varyGroupSize } from '#kit/lab5';

export default defineScenario({
  steps: ['B5'],
  points: 4,
  title: 'a group discards the data of a shard that has migrated away.',
  note: '19-sharding#deleting-the-old-copy',
  shape: 'story',
  extraRules: ['keeps-nothing', 'deletes-in-time'],
  witnesses: { saved: 'the old owner saved a snapshot after the move' },
  async run(story) {
    const servers = varyGroupSize(story);
    story.startCluster({ groups: 2, servers });
    if (servers > 1) {
      // Keep these servers out of the first election so that they become followers. Whoever sends
      // them DeleteShard then has to find the leader.
      story.crash('g1a', 'g2c');
      await story.sleep(1000);
      story.restart('g1a', 'g2c');
    }
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    const stays = story.map.newest.shards.lastIndexOf('g1');
    for (const key of ['a', 'i', 'q', 'y']) await story.put('c1', { key });
    await story.move(0, 'g2');
    story.on('durable', ({ node, cells }) =>
      story.witness('saved', node.startsWith('g1') && 'snapshot' in cells),
    );
    const key = 'abcdefgh'.charAt(stays);
    // Write more entries than a log may hold, to force a snapshot.
    for (let i = 0; i < 64; i++) await story.put('c2', { key });
    // A group that leaves must delete all of its shards.
    const num = await story.leave(['g2']);
    await story.waitForProgress(() => story.map.isFinished(num));
  },
});
