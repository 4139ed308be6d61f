import { defineScenario, healAndConverge, setUpReplicas } from '#kit/lab6';
import { drawDuration, seedNumber } from '#kit/wide';

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'a replica catches up after being partitioned for minutes.',
  note: '25-gossip#compare-and-repair',
  shape: 'story',
  witnesses: { back: 'the reconnected replica showed the writes that it had missed' },
  seeds: 6,
  async run(story) {
    const { dice, nemesis } = story;
    const [a, b, c] = await setUpReplicas(story);
    await story.add(a, 'basket', 'tea');
    await story.untilShownEverywhere('basket', 'tea');
    // Catch programs that stop gossiping once replicas agree, or give up on a silent peer.
    await story.sleep(drawDuration(dice, 100, 60_000));
    nemesis.isolate(a);
    await story.add(a, 'basket', 'jam');
    // Odd seeds test a long partition with one write, and even seeds a shorter one with 150 writes.
    const isLong = seedNumber(story) % 2 === 1;
    for (let i = 1; i <= (isLong ? 1 : 150); i++)
      await story.add(i % 10 === 0 ? c : b, 'wishes', `w${i}`);
    await story.sleep(isLong ? dice.between(300_000, 700_000) : dice.between(5000, 70_000));
    await healAndConverge(story);
    story.witness('back', await story.isShown(a, 'wishes', 'w1'));
  },
});
