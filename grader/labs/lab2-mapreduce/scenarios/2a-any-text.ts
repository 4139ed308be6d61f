import { dealIntoFiles, defineScenario, drawPairLines } from '#kit/lab2';
import { AWKWARD_KEYS, splitTexts } from '#kit/wide';

/** Suffixes for keys. Some catch a program that sorts whole lines instead of sorting by key. */
const ENDS = ['', '', '', ' 10', ' 2', '\t7', '!', ', the'];

/** Pairs that look identical when key and value are joined. `=` is reserved as the separator. */
const SPLIT_LINES = splitTexts()
  .flat()
  .filter((pair) => !/[\n=]/.test(pair.join('')))
  .map((pair) => pair.join('='));

const CASES = {
  oneReducer: { seeds: [1, 7, 10], every: 10, name: 'one output file has all the unusual keys' },
  prefixes: { seeds: [2, 5, 8], every: 10, name: 'some keys are prefixes of others' },
  similarPairs: { seeds: [4], every: 10, name: 'different pairs look equal when joined' },
};

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'arbitrary strings as keys and values appear unchanged and sorted in the output.',
  note: '09-mapreduce#partitions',
  shape: 'story',
  cases: CASES,
  witnesses: { longer: 'a key that is a prefix of another key occurred several times' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    const lines = ['apple', 'river'].flatMap((word) =>
      [...ENDS, ...ENDS].map((end) => `${word}${end}`),
    );
    story.onOutputChange(({ text }) => story.witness('longer', /apple\W+6\W*$/m.test(text)));
    if (story.isCase(CASES.similarPairs))
      story.startJob({ app: 'pairs', inputs: { 'file-0': SPLIT_LINES.join('\n') }, reducers: 1 });
    else if (story.isCase(CASES.prefixes))
      story.startJob({ app: 'sort', inputs: dealIntoFiles(dice, lines, 2) });
    else {
      const inputs = dealIntoFiles(dice, drawPairLines(dice, AWKWARD_KEYS.length), 3);
      // Sort order can be checked only within an output file.
      story.startJob({ app: 'pairs', inputs, reducers: story.isCase(CASES.oneReducer) ? 1 : 3 });
    }
  },
});
