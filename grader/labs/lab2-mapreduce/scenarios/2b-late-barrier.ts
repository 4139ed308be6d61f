import { defineScenario } from '#kit/lab2';

/** Belongs to reduce task 4 of 12, so other tasks queue behind it if they are divided up front. */
const LONG_KEY = 'a';

const CASES = {
  longReduce: { seeds: [4], every: 10, name: 'one reduce task is much longer than the rest' },
};

export default defineScenario({
  steps: ['B2'],
  points: 2,
  title: 'idle workers start reduce tasks promptly once the last map task has ended.',
  note: '09-mapreduce#the-barrier',
  shape: 'story',
  cases: CASES,
  witnesses: { long: 'the last map task ran for two seconds after all the others had finished' },
  extraRules: ['shares-reduce-tasks'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    if (story.isCase(CASES.longReduce)) {
      story.note('One reduce task is long, so the other workers must take the rest.');
      const keys = Array.from({ length: 36 }, (_, key) => `${key}=\n`);
      const inputs = { 'file-0': keys.join(''), 'file-1': `${LONG_KEY}=\n`.repeat(500) };
      return story.startJob({ app: 'pairs', inputs, reducers: 12, workers: 3 });
    }
    const short = Array.from({ length: 19 }, () => dice.integer(150, 250));
    const lengths = dice.shuffled([dice.integer(5500, 9000), ...short]);
    story.startJob({ app: 'invertedIndex', lengths, reducers: 12, workers: 4 });
    story.nemesis.endAllFaults();
    await story.untilOrDone(() => story.mappedInputs.size === short.length);
    const since = story.now();
    await story.untilOrDone(() => story.mappedInputs.size === lengths.length);
    story.witness('long', story.now() - since >= 2000);
  },
});
