import { defineScenario, finishWithoutRescue } from '#kit/lab2';
import { isNthSeed } from '#kit/wide';

export default defineScenario({
  steps: ['C1'],
  points: 4,
  title: 'map tasks are rerun sparingly, but always if their worker crashes.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { within: 'a worker crashed during its first map task' },
  extraRules: ['few-reruns'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    if (isNthSeed(story, 3)) {
      story.note('No worker crashes, but one is busy with a map task for four seconds.');
      return story.startJob({ app: 'grep', lengths: [8000, 100], workers: 4 });
    }
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    story.startJob({ lengths, reducers: story.vary('reduce tasks', [2, 1, 3]), workers: 3 });
    const victim = dice.pick(story.workers);
    await story.untilOrDone(() => story.isMapping(victim));
    await story.sleep(dice.between(5, 30));
    story.witness('within', story.isMapping(victim));
    nemesis.crash(victim);
    // The worker stays down, and there are no other faults.
    await finishWithoutRescue(story);
  },
});
