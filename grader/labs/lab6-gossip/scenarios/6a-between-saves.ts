import { crashAfterUnusualSaves, defineScenario, setUpReplicas } from '#kit/lab6';

export default defineScenario({
  steps: ['A3'],
  points: 2,
  title: 'a replica keeps its adds if it crashes between any two of its saves.',
  note: '25-gossip#save-before-you-show',
  shape: 'story',
  witnesses: { crashed: 'a replica crashed at the end of a save' },
  seeds: 4,
  async run(story) {
    const { dice, nemesis } = story;
    const replicas = await setUpReplicas(story, { allowsBacklog: false });
    const [a] = replicas;
    crashAfterUnusualSaves(story);
    story.on('crash', () => story.witness('crashed'));
    // Its peers must not give a replica back what it has lost, before a read notices that.
    story.on('start', ({ life }) => {
      if (life > 1) void story.sleep(0).then(() => story.readEverywhere());
    });
    // A program may compact its saves after many of them. The final check adds the last two.
    for (let i = 1; i <= 198; i++) {
      await story.add(dice.chance(0.8) ? a : dice.pick(replicas), `cart${i % 3}`, `v${i}`);
      await story.sleep(dice.between(10, 100));
    }
    nemesis.endAllFaults();
    await story.restart(a);
  },
});
