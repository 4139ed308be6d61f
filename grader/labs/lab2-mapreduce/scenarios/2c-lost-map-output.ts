import type { NodeId } from '#harness';
import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C2'],
  points: 3,
  title: 'map output lost in a crash is recomputed.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { lost: 'a worker that held map output crashed after the last map task' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    let reducer: NodeId | undefined;
    story.onProbe('reduced', ({ node }) => void (reducer ??= node));
    story.startJob({ lengths, reducers: 4, workers: 3 });
    await story.untilOrDone(
      () => reducer !== undefined && story.mappedInputs.size === lengths.length,
    );
    const victims = story.workers.filter(
      (id) => id !== reducer && story.mapRuns.some((one) => one.node === id && one.isEnded),
    );
    if (victims.length > 0 && !story.isDone) {
      story.witness('lost');
      nemesis.crash(dice.pick(victims));
    }
    await finishWithoutRescue(story);
  },
});
