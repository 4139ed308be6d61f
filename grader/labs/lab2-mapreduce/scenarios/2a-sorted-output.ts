import { defineScenario } from '#kit/lab2';

export default defineScenario({
  steps: ['A2'],
  points: 4,
  title: 'if `partition` splits the keys by range, they are sorted across all files.',
  note: '09-mapreduce#partitions',
  shape: 'story',
  witnesses: {
    done: 'the job finished',
  },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    const lengths = [1, 2, 3, 4].map(() => dice.integer(80, 200));
    story.startJob({ app: 'sort', lengths, reducers: 4 });
    story.nemesis.endAllFaults();
    story.witness('done', await story.untilDone());
  },
});
