import { defineScenario } from '#kit/lab2';
import { drawDuration } from '#kit/wide';

export default defineScenario({
  steps: ['C2'],
  earlierStep: 'C1',
  points: 3,
  title: 'the job continues after all workers have crashed and restarted.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { none: 'all workers were down before the job had finished' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    story.startJob({ lengths, reducers: 3, workers: 3 });
    const enough = dice.integer(1, 8);
    await story.untilOrDone(() => story.mappedInputs.size >= enough);
    story.witness('none', !story.isDone);
    const down = drawDuration(dice, 2000, 180_000);
    for (const worker of story.workers) nemesis.crash(worker, { for: down });
    await story.sleep(down + 1);
  },
});
