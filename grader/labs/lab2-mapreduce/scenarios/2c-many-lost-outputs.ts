import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'the job recovers in time from a crash that loses dozens of map outputs.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { many: 'a worker with at least forty map outputs crashed and stayed down' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 100 }, () => dice.integer(10, 14));
    story.startJob({ lengths, reducers: 2, workers: 2 });
    await story.untilOrDone(() => story.mappedInputs.size === lengths.length);
    const countOutputs = (id: string) =>
      story.mapRuns.filter(({ node, isEnded }) => node === id && isEnded).length;
    const victim = dice.pick(story.workers);
    story.witness('many', !story.isDone && countOutputs(victim) >= 40);
    nemesis.crash(victim);
    await finishWithoutRescue(story);
  },
});
