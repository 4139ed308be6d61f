import { defineScenario } from '#kit/lab2';

export default defineScenario({
  steps: ['B2'],
  points: 2,
  title: 'idle workers start reduce tasks as soon as the last map task ends.',
  note: '09-mapreduce#the-barrier',
  shape: 'story',
  witnesses: { long: 'the last map task ran for two seconds after all the others had finished' },
  extraRules: ['shares-reduce-tasks'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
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
