import { defineScenario } from '#kit/lab2';

export default defineScenario({
  steps: ['B2'],
  points: 3,
  title: 'the reduce tasks are spread over all workers.',
  note: '07-scaling#amdahls-law',
  shape: 'story',
  witnesses: { done: 'the job finished' },
  extraRules: ['parallel-speed'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    // Keys with many values make the reduce phase long enough to dwarf a program's fixed delays.
    const lines = Array.from({ length: 36 }, (_, key) => `${key}=\n`.repeat(dice.integer(3, 5)));
    const files = Array.from({ length: 8 }, (_, i) => [`file-${i}`, lines.join('')] as const);
    const inputs = Object.fromEntries(files);
    story.startJob({ app: 'pairs', inputs, reducers: 12, workers: dice.integer(3, 5) });
    story.nemesis.endAllFaults();
    story.witness('done', await story.untilDone());
  },
});
