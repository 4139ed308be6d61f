import { defineScenario } from '#kit/lab5';

const CASES = {
  newClient: {
    seeds: [2],
    every: 3,
    shuffle: 'first request',
    name: 'a new client sends the first request',
  },
  migration: {
    seeds: [3],
    every: 3,
    shuffle: 'first request',
    name: 'a migration sends the first request',
  },
};

export default defineScenario({
  steps: ['B3'],
  earlierStep: 'B1',
  points: 1,
  title: 'a group serves its shards again after all of its servers restart.',
  note: '19-sharding#shard-ownership',
  shape: 'story',
  seeds: 3,
  cases: CASES,
  witnesses: { restarted: 'a group restarted after it had executed a write' },
  async run(story) {
    story.startCluster({ groups: 2, servers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1']);
    const { status } = await story.put('c1');
    const servers = ['g1a', 'g1b', 'g1c'];
    story.crash(...servers);
    await story.sleep(50);
    story.restart(...story.dice.shuffled(servers).slice(0, story.dice.pick([2, 3])));
    story.witness('restarted', status === 'ok');
    // A Raft without no-ops applies its log again only after the first request has been proposed.
    if (story.isCase(CASES.migration)) await story.join(['g2']);
    await story.get(story.isCase(CASES.newClient) ? 'c2' : 'c1');
  },
});
