import { defineScenario, setUpReplicas, untilConverged } from '#kit/lab6';

export default defineScenario({
  steps: ['A2'],
  points: 3,
  title: 'an add travels along a chain of five replicas that can reach only their neighbors.',
  note: '25-gossip#compare-and-repair',
  shape: 'story',
  witnesses: { crossed: 'an add reached the other end of the chain' },
  async run(story) {
    const [a, b, c, d, e] = await setUpReplicas(story, { replicas: 5 });
    story.partition([a], [c, d, e]);
    story.partition([b], [d, e]);
    story.partition([c], [e]);
    await story.add(a, 'basket', 'tea');
    await story.add(e, 'basket', 'jam');
    await untilConverged(story);
    story.witness('crossed', await story.isShown(e, 'basket', 'tea'));
  },
});
