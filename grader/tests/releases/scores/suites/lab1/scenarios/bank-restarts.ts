import { defineScenario } from '#kit/lab1';

export default defineScenario({
  title: 'a bank that restarts during a call serves its clients again.',
  steps: ['B2'],
  points: 5,
  finalCheck: true,
  variesSetup: false,
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    await story.deposit('c1');
    const lost = story.nemesis.drop({ from: 'bank', times: 1 });
    void story.deposit('c1');
    await story.until(() => lost.count > 0);
    story.nemesis.crash('bank', { for: 50 });
  },
});
