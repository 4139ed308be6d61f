import { crashAfterUnusualSaves, defineScenario, setUpReplicas } from '#kit/lab6';

export default defineScenario({
  steps: ['A3'],
  points: 2,
  title: 'a replica keeps its adds if it crashes between any two of its saves.',
  note: '25-gossip#crashes-and-durability',
  shape: 'story',
  witnesses: { crashed: 'a replica crashed at the end of a save' },
  seeds: 4,
  async run(story) {
    const { dice, nemesis } = story;
    const replicas = await setUpReplicas(story, { allowsBacklog: false });
    const [a] = replicas;
    crashAfterUnusualSaves(story);
    story.on('crash', () => story.witness('crashed'));
    // Read right after a restart, before peers can restore any writes that the replica lost.
    story.on('start', ({ life }) => {
      if (life > 1) void story.sleep(0).then(() => story.readEverywhere());
    });
    // Write enough to trigger compaction, leaving 2 of the 200 allowed writes for the final check.
    for (let i = 1; i <= 198; i++) {
      await story.add(dice.chance(0.8) ? a : dice.pick(replicas), `cart${i % 3}`, `v${i}`);
      await story.sleep(dice.between(10, 100));
    }
    nemesis.endAllFaults();
    await story.restart(a);
  },
});
