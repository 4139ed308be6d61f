import { defineScenario, fillLog, matchSteps } from '#kit/lab5';

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'a group that restarts still knows which shard it has frozen.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  witnesses: { restored: 'a group restarted from a snapshot while its shard was frozen' },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2'], 4);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.append('c1');
    const lost = story.nemesis.drop(matchSteps('InstallShard'));
    const move = story.move(0, 'g2');
    await story.waitForProgress(() => lost.count > 0);
    await fillLog(story, 'c2', 'g1');
    story.on('probe', ({ node, name }) =>
      story.witness('restored', node === 'g1' && name === 'restore'),
    );
    story.crash('g1');
    story.restart('g1');
    // Wait until g1 is serving again. Otherwise c1 would move on to the new owner.
    await story.get('c2', { key: 'abcdefgh'.charAt(story.map.newest.shards.lastIndexOf('g1')) });
    const stale = story.append('c1');
    await story.sleep(20);
    lost.lift();
    await Promise.all([move, stale]);
    await story.append('c2');
  },
});
