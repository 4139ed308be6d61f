import { copySteps, defineScenario, matchSteps } from '#kit/lab5';

export default defineScenario({
  steps: ['C1'],
  points: 2,
  title: 'a shard that two controllers move at the same time has one owner.',
  note: '19-sharding#stale-requests-and-fencing',
  shape: 'story',
  witnesses: {
    both: 'two controllers moved the shard at the same time',
  },
  async run(story) {
    story.startCluster({ groups: 3, controllers: 2 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2', 'g3']);
    await story.move(0, 'g1');
    await story.append('c1');
    // The controller that loses the race may proceed while the winner's deletes are in flight.
    story.nemesis.delay(matchSteps('DeleteShard'), 60);
    let late = copySteps(story);
    for (const [one, other] of [
      ['g2', 'g3'],
      ['g1', 'g2'],
      ['g3', 'g1'],
    ] as const) {
      const { num } = story.map.newest;
      const moves = [story.move(0, one, 'k1'), story.move(0, other, 'k2')];
      await Promise.all([...moves, story.append('c1'), story.append('c2')]);
      story.witness('both', story.map.newest.num >= num + 2);
      late.lift();
      late.release();
      late = copySteps(story);
      await story.sleep(20);
      await story.append('c2');
    }
  },
});
