import { defineScenario, runSwarm } from '#kit/lab6';

export default defineScenario({
  steps: ['B3'],
  points: 5,
  title: 'all three data types merge correctly under random crashes, partitions and delays.',
  note: '26-merging#merges-and-crdts',
  shape: 'swarm',
  witnesses: { cutOff: 'a crash interrupted a write, and at least 20 other writes were confirmed' },
  options: { forgivesForm: true },
  async run(story) {
    const types = ['cart', 'cart', 'register', 'counter'] as const;
    const { writes, cutOff } = await runSwarm(story, { types, hasRemoves: true });
    story.witness('cutOff', cutOff > 0 && writes >= 20);
  },
});
