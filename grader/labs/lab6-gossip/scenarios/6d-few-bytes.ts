import { defineScenario, limitCosts, measureCosts } from '#kit/lab6';

export default defineScenario({
  steps: ['D1'],
  points: 5,
  title: 'replicating new writes takes few bytes, even if the store is large.',
  note: '25-gossip#sending-deltas',
  shape: 'story',
  witnesses: { counted: 'the bytes of 100 writes were counted' },
  seeds: 3,
  extraRules: ['within-budget'],
  ...limitCosts({ bytes: 10_000 }, { bytes: 1164 }),
  async run(story) {
    const { dice, nemesis } = story;
    const count = measureCosts(story);
    const replicas = story.startReplicas(5);
    const add = (i: number) =>
      story.add(dice.pick(replicas), `cart${i % 150}`, `item${i}`.padEnd(60, '.'));
    for (let i = 0; i < 300; i++) await add(i);
    await story.sleep(30_000);
    await count.countTraffic(async () => {
      for (let i = 300; i < 400; i++) {
        if (i === 330) nemesis.beginFault({ kind: 'isolate', node: replicas[0] }, { for: 3000 });
        await add(i);
        await story.sleep(300);
      }
      await story.sleep(30_000);
    });
    story.witness('counted', count.report().bytes !== undefined);
  },
});
