import type { NodeId } from '#harness';
import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C2'],
  earlierStep: 'C1',
  points: 2,
  title: 'if a worker crashes during the last task, an idle worker takes it over.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { half: 'a worker crashed after writing half of the last output file' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    let writer: NodeId | undefined;
    story.onWrite((_part, by) => void (writer ??= by));
    const lengths = Array.from({ length: 6 }, () => dice.integer(60, 150));
    story.startJob({ lengths, reducers: 1, workers: 3 });
    await story.untilOrDone(() => writer !== undefined);
    if (writer !== undefined && !story.isDone) {
      story.witness('half');
      nemesis.crash(writer);
    }
    await finishWithoutRescue(story);
  },
});
