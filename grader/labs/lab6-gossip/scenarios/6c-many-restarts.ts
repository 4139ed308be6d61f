import { defineScenario, waitInSlowChain } from '#kit/lab6';

export default defineScenario({
  steps: ['C1'],
  points: 0,
  title: 'tokens stay small across restarts, and any replica accepts them within 30 s.',
  note: '26-merging#session-tokens',
  shape: 'story',
  witnesses: { served: 'the far end of a chain served the session' },
  seeds: 4,
  extraRules: ['within-budget'],
  async run(story) {
    const { dice, nemesis } = story;
    const chain = story.startReplicas(story.vary('replicas', [5, 5, 2, 3, 4]));
    const [home, far = home] = [chain[0], chain.at(-1)];
    nemesis.isolate(home);
    for (const node of chain) nemesis.beginFault({ kind: 'skew', node, rate: dice.pick([0.5, 2]) });
    const restarts = story.vary('restarts', [150, 1, 12, 1]);
    for (let i = 1; i <= restarts; i++) {
      await story.add(home, 'basket', `item${i}`, 'alice');
      await story.restart(home);
    }
    await Promise.all(chain.map((node) => story.restart(node)));
    await story.read(home, 'basket', 'alice');
    await story.sleep(dice.between(0, 2000));
    await waitInSlowChain(story, chain);
    story.witness('served', (await story.add(far, 'basket', 'last', 'alice')) === 'done');
    await story.readEverywhere();
  },
});
