import { defineScenario, matchSteps, varyGroupSize } from '#kit/lab5';

export default defineScenario({
  steps: ['B3'],
  points: 2,
  title: 'no data is lost if a shard gets a new owner while it is still moving.',
  note: '19-sharding#the-three-steps',
  shape: 'story',
  witnesses: { moved: 'three configurations in a row moved the same shard' },
  async run(story) {
    story.startCluster({ groups: 3, servers: varyGroupSize(story), controllers: 3 });
    story.startClients(['c1', 'c2']);
    const groups = ['g1', 'g2', 'g3'];
    await story.join(groups);
    for (const client of story.clientIds) await story.append(client);
    const first = story.map.newest.num;
    story.nemesis.delay(matchSteps('InstallShard'), 100);
    // Start from the current owner, so that no other group has an old copy of the shard. Programs
    // don't delete old copies before step B5.
    const start = groups.indexOf(story.map.newest.shards[0] ?? '');
    const moves = [1, 2, 3].map(async (i) => {
      await story.sleep(25 * (i - 1));
      // Wait for the previous move's configuration. If the third move ran first, it would find the
      // shard still at its first owner and change nothing.
      const isNext = (): boolean => story.map.newest.num >= first + i - 1;
      if (!isNext()) await story.until(isNext, 12_000);
      await story.move(0, groups[(start + i) % 3] ?? '', `k${i}`);
    });
    const writes = [story.append('c1'), story.append('c2')];
    await Promise.all([...moves, ...writes]);
    story.witness('moved', story.map.newest.num >= first + 3);
  },
});
