import { defineScenario, nthOperation, type ShardStory } from '#kit/lab5';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

/** Makes one call to each shard. Calls to migrating shards may time out. */
async function callAll(story: ShardStory, within = 1000): Promise<void> {
  const operations = KEYS.map((key) => nthOperation(story, story.dice.integer(0, 3), key));
  await Promise.all(operations.map((one, clerk) => story.call('c1', one, { clerk, within })));
}

/**
 * Briefly cuts a waiting clerk off from the directory. If its reads of the map then overlap, the
 * directory never answers the older ones, and their retries exceed the rate limit.
 */
async function loseReads(story: ShardStory): Promise<void> {
  const stuck = story.map.movesOf(story.map.newest.num).find(({ from }) => from === 'g1');
  if (!stuck) return;
  const cut = story.nemesis.cut('c1', 's1');
  const read = story.get('c1', { key: KEYS[stuck.shard] ?? '', clerk: stuck.shard, within: 1500 });
  await story.sleep(200);
  cut.end();
  await read;
}

const CASES = {
  lostReads: {
    seeds: [2],
    every: 4,
    shuffle: 'lost reads',
    name: "a waiting clerk's reads of the map are lost",
  },
};

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'other shards are served and retries are paced if a group is down during a move.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  extraRules: ['serves-meanwhile', 'asks-seldom'],
  cases: CASES,
  witnesses: { down: 'other shards were served while a new owner, then an old one, was down' },
  async run(story) {
    story.startCluster({ groups: 4 });
    story.startClients(['c1'], KEYS.length);
    await story.join(['g1', 'g2']);
    await callAll(story, 10_000);
    story.crash('g3');
    const join = story.join(['g3']);
    await story.waitForProgress(() => 'g3' in story.map.newest.groups);
    // Give the old owners time to freeze the shards that they can't hand over yet.
    await story.sleep(30);
    await callAll(story);
    story.restart('g3');
    await join;
    await callAll(story);
    story.crash('g1');
    const next = story.join(['g4']);
    await story.waitForProgress(() => 'g4' in story.map.newest.groups);
    // By the second round of calls, the clerks know that g4 is a new owner.
    await callAll(story);
    await callAll(story);
    if (story.isCase(CASES.lostReads)) await loseReads(story);
    story.witness('down', !story.isUp('g1'));
    story.restart('g1');
    await next;
    await callAll(story, 10_000);
  },
});
