import { defineScenario, setUpReplicas } from '#kit/lab6';

export default defineScenario({
  steps: ['A1'],
  points: 2,
  title: 'on a reliable network, every replica shows an add that any of them confirmed.',
  note: '25-gossip#sending-each-write-to-everyone',
  shape: 'story',
  witnesses: { shown: 'all replicas showed the items' },
  async run(story) {
    const [a, b] = await setUpReplicas(story);
    await story.read(a, 'basket');
    await story.add(a, 'basket', 'tea');
    await story.read(a, 'basket');
    await story.add(b, 'basket', 'jam');
    await story.add(b, 'wishes', 'egg');
    story.witness('shown', await story.untilShownEverywhere('basket', 'tea'));
  },
});
