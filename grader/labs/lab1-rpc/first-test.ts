import { expect } from 'vitest';
import { defineScenario } from '#kit/lab1';

export default defineScenario({
  title: 'a deposit on a lossy network takes effect exactly once.',
  steps: ['B4'],
  points: 5,
  network: { loss: 0.2 },
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    await story.deposit('c1', 10);
    expect(await story.balance('c1')).toEqual({ status: 'ok', value: { balance: 10 } });
  },
});
