import { defineScenario, matchSteps, matchWrites, varyGroupSize, type ShardStory } from '#kit/lab5';

const GROUPS = ['g1', 'g2', 'g3'];

const CASES = {
  oldCopy: {
    seeds: [2],
    every: 4,
    shuffle: 'prelude',
    name: 'the next owner has held the shard before',
  },
  lostRace: {
    seeds: [3],
    every: 4,
    shuffle: 'prelude',
    name: 'a controller first loses a race for the map',
  },
};

export default defineScenario({
  steps: ['B3'],
  points: 2,
  title: 'no data is lost if a shard gets a new owner while it is still moving.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  cases: CASES,
  witnesses: { moved: 'three configurations in a row moved the same shard' },
  async run(story) {
    story.startCluster({ groups: 3, servers: varyGroupSize(story), controllers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(GROUPS);
    for (const client of story.clientIds) await story.append(client);
    if (story.isCase(CASES.oldCopy)) await leaveOldCopy(story);
    if (story.isCase(CASES.lostRace)) await loseRace(story);
    const first = story.map.newest.num;
    story.nemesis.delay(matchSteps('InstallShard'), 100);
    const start = GROUPS.indexOf(story.map.newest.shards[0] ?? '');
    const moves = [1, 2, 3].map(async (i) => {
      await story.sleep(25 * (i - 1));
      // Wait for the previous move's configuration. If the third move ran first, it would find the
      // shard still at its first owner and change nothing.
      const isNext = (): boolean => story.map.newest.num >= first + i - 1;
      if (!isNext()) await story.until(isNext, 12_000);
      await story.move(0, GROUPS[(start + i) % 3] ?? '', `k${i}`);
    });
    const writes = [story.append('c1'), story.append('c2')];
    await Promise.all([...moves, ...writes]);
    story.witness('moved', story.map.newest.num >= first + 3);
  },
});

const findNextOwner = (story: ShardStory, shard: number): string =>
  GROUPS[(GROUPS.indexOf(story.map.newest.shards[shard] ?? '') + 1) % GROUPS.length] ?? '';

/** Moves shard 0 to its next owner and back. Before step B5, that group keeps a frozen copy. */
async function leaveOldCopy(story: ShardStory): Promise<void> {
  const [owner] = story.map.newest.shards;
  await story.move(0, findNextOwner(story, 0));
  await story.move(0, owner ?? '');
}

/** Lets k1 take the configuration number that k2 wants for a move of a different shard. */
async function loseRace(story: ShardStory): Promise<void> {
  const writes = story.nemesis.hold(matchWrites('k2', 'asked'));
  const loser = story.move(1, findNextOwner(story, 1), 'k2');
  await story.waitForProgress(() => writes.count > 0);
  await story.move(2, findNextOwner(story, 2));
  writes.lift();
  writes.release();
  await loser;
}
