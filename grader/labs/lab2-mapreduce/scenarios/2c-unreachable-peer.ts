import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C2'],
  points: 3,
  title: 'the job finishes even if one worker cannot reach the other workers.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: { cut: 'a worker that could not reach the other workers completed a map task' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 6 }, () => dice.integer(60, 150));
    story.startJob({ lengths, reducers: 3, workers: 3 });
    const lonely = dice.pick(story.workers);
    story.onProbe('mapped', ({ node }) => story.witness('cut', node === lonely));
    for (const other of story.workers) if (other !== lonely) nemesis.cut(lonely, other);
    await finishWithoutRescue(story);
  },
});
