import { defineScenario, runSwarm } from '#kit/lab6';

export default defineScenario({
  steps: ['A3'],
  points: 5,
  title: 'no add is lost under random crashes, partitions and message delays.',
  note: '25-gossip#crashes-and-durability',
  shape: 'swarm',
  witnesses: { cutOff: 'a crash interrupted an add, and at least 20 other adds were confirmed' },
  seeds: 20,
  options: { forgivesForm: true },
  async run(story) {
    const { writes, cutOff } = await runSwarm(story, { types: ['cart', 'cart', 'cart'] });
    story.witness('cutOff', cutOff > 0 && writes >= 20);
  },
});
