import { defineScenario } from '#kit/lab5';

export default defineScenario({
  steps: ['B3'],
  points: 0,
  title: "a clerk that knows a shard's owner doesn't need the directory.",
  note: '19-sharding#find-the-group',
  shape: 'story',
  seeds: 2,
  extraRules: ['serves-meanwhile', 'asks-seldom', 'ends-by-deadline'],
  witnesses: { stuck: 'a call for a migrating shard failed while the directory was down' },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1']);
    // No shard has an owner yet.
    await story.get('c1', { within: 1000 });
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.move(1, 'g1');
    for (const key of ['a', 'b']) await story.put('c1', { key });
    story.crash('g2');
    const { num } = story.map.newest;
    void story.changeMap({ move: 0, to: 'g2' });
    await story.waitForProgress(() => story.map.newest.num > num);
    await story.sleep(500);
    // A clerk that has the new map gets timeouts from g2, and any other gets wrong-group from g1.
    if (story.vary('new map', [false, true])) await story.get('c1', { within: 500 });
    story.crash('s1');
    story.witness('stuck', (await story.get('c1', { within: 500 })).status !== 'ok');
    await story.get('c1', { key: 'b', within: 1000 });
  },
});
