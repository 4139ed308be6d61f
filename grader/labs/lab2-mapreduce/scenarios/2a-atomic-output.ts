import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['A3'],
  points: 5,
  title: 'a reader never sees an incomplete output file.',
  note: '09-mapreduce#atomic-commit',
  shape: 'story',
  witnesses: { slow: 'a write was slow enough for a reader to see a half-written file' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    let writes = 0;
    story.onWrite(() => story.witness('slow', ++writes > 1));
    story.startJob({ lengths: [1, 2, 3].map(() => dice.integer(40, 100)) });
    nemesis.delay({ kind: 'rpc', method: 'WriteFile' }, dice.integer(150, 190));
    nemesis.delay({ kind: 'rpc', method: 'RenameFile' }, dice.integer(20, 190));
    await finishWithoutRescue(story);
  },
});
