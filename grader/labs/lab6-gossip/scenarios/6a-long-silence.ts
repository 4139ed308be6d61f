import { defineScenario, healAndConverge, setUpReplicas } from '#kit/lab6';
import { drawDuration } from '#kit/wide';

const CASES = {
  long: { seeds: [1], every: 2, name: 'the partition lasts at least five minutes' },
  manyWrites: { seeds: [2], every: 2, name: 'the replica misses 150 writes' },
};

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'a replica catches up after being partitioned for minutes.',
  note: '25-gossip#anti-entropy',
  shape: 'story',
  cases: CASES,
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
    const isLong = story.isCase(CASES.long);
    for (let i = 1; i <= (story.isCase(CASES.manyWrites) ? 150 : 1); i++)
      await story.add(i % 10 === 0 ? c : b, 'wishes', `w${i}`);
    await story.sleep(isLong ? dice.between(300_000, 700_000) : dice.between(5000, 70_000));
    await healAndConverge(story);
    story.witness('back', await story.isShown(a, 'wishes', 'w1'));
  },
});
