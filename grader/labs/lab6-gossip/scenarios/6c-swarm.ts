import { defineScenario, runSwarm } from '#kit/lab6';

export default defineScenario({
  steps: ['C2'],
  points: 6,
  title: 'session guarantees hold under random crashes, partitions and message delays.',
  note: '26-merging#causal-consistency',
  shape: 'swarm',
  witnesses: {
    moves: 'sessions switched replicas at least 10 times, and 20 writes were confirmed',
  },
  options: { forgivesForm: true },
  async run(story) {
    const types = ['cart', 'cart', 'register', 'counter'] as const;
    const { writes, moves } = await runSwarm(story, { types, hasRemoves: true, hasSessions: true });
    story.witness('moves', moves >= 10 && writes >= 20);
  },
});
