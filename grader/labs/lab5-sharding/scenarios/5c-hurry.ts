import { defineScenario, matchSteps } from '#kit/lab5';

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'a restarted controller finishes the interrupted migration before a new change.',
  note: '19-sharding#controller-recovery',
  shape: 'story',
  witnesses: { both: 'one controller crashed in a move, and the next one after its own change' },
  async run(story) {
    story.startCluster({ groups: 3, controllers: 2 });
    story.startClients(['c1', 'c2']);
    const groups = ['g1', 'g2', 'g3'];
    await story.join(groups);
    await story.move(0, 'g1');
    await story.append('c1');
    const lost = story.nemesis.drop(matchSteps('InstallShard'));
    void story.changeMap({ move: 0, to: 'g2' }, 'k1');
    await story.waitForProgress(() => lost.count > 0);
    story.crash('k1', 'k2');
    story.restart('k2');
    const { num, shards } = story.map.newest;
    const isChanged = (): boolean => story.map.newest.num > num;
    const to = groups.find((group) => group !== shards[1]) ?? '';
    void story.changeMap({ move: 1, to }, 'k2');
    // Give k2 a chance to write the next configuration while the shard is still in transit.
    await story.waitForProgress(isChanged);
    lost.lift();
    await story.waitForProgress(isChanged);
    story.crash('k2');
    story.restart('k1');
    story.witness('both', lost.count > 0 && isChanged());
    await story.append('c1');
    await story.append('c2', { key: 'b' });
  },
});
