import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C1'],
  points: 4,
  title: 'if a worker crashes, another worker runs its map task again.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { within: 'a worker crashed during its first map task' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    story.startJob({ lengths, workers: 3 });
    const victim = dice.pick(story.workers);
    await story.untilOrDone(() => story.isMapping(victim));
    await story.sleep(dice.between(5, 30));
    story.witness('within', story.isMapping(victim));
    nemesis.crash(victim);
    // The worker stays down, and there are no other faults.
    await finishWithoutRescue(story);
  },
});
