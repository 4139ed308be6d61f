import { reorderingLink } from '#harness';
import { defineScenario, setUpReplicas } from '#kit/lab6';

export default defineScenario({
  steps: ['B1'],
  points: 4,
  title: 'each increment or decrement counts once, even if messages are late or duplicated.',
  note: '26-merging#counters',
  shape: 'story',
  witnesses: { again: 'a message arrived twice' },
  async run(story) {
    const { dice, nemesis } = story;
    story.on('deliver', ({ copy }) => story.witness('again', copy > 0));
    const replicas = await setUpReplicas(story);
    nemesis.setDials({ ...reorderingLink, duplication: 0.5 });
    // Each subset of powers of -3 has a unique sum. Three replicas each count both up and down.
    const amounts = Array.from({ length: 9 }, (_, i) => (-3) ** i);
    for (const [i, by] of amounts.entries()) {
      await story.increment(replicas[i % 3] ?? '', 'stock', by);
      await story.sleep(500);
      await story.readEverywhere();
    }
    // This counter returns to an earlier value.
    const node = dice.pick(replicas);
    for (const by of [5, 0, -5]) {
      await story.increment(node, 'seats', by);
      await story.sleep(1000);
    }
    await story.untilWitnessed('again');
  },
});
