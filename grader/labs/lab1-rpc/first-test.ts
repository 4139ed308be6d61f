import { expect } from 'vitest';
import { defineScenario } from '#kit/lab1';

export default defineScenario({
  title: 'a deposit takes effect once, even if its reply is lost.',
  steps: ['B4'],
  points: 5,
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'bank', times: 1 });
    await story.deposit('c1', 10);
    expect(await story.balance('c1')).toEqual({ status: 'ok', value: { balance: 10 } });
  },
});
