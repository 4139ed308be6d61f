import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C2'],
  earlierStep: 'C1',
  points: 2,
  title: 'a map task is completed even if two of three workers crash.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { both: 'two workers crashed, one of them during the last map task' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    // One task is so long that some programs give it to a second worker.
    const lengths = dice.shuffled([dice.integer(4000, 5000), 50, 50]);
    story.startJob({ lengths, workers: 3 });
    await story.untilBegun();
    const mapping = () => story.workers.filter((id) => story.isMapping(id));
    await story.untilOrDone(() => story.mappedInputs.size === 2 && mapping().length === 2, 1900);
    const [busy = 'w1', other = story.workers.find((id) => id !== busy) ?? ''] = mapping();
    story.witness('both', story.isMapping(busy));
    for (const victim of [busy, other]) nemesis.crash(victim);
    await finishWithoutRescue(story);
  },
});
