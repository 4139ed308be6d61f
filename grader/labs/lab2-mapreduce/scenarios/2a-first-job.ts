import { defineScenario } from '#kit/lab2';

/** The words are unique and already sorted, so step A1 doesn't need to group them. */
const WORDS = 'ant bee cat dog eel fox gnu hen ibis jay kite lynx mole newt owl pig'.split(' ');
/** Also unique and sorted, but with empty strings, capitals and spaces. */
const PAIRS = ['=1', 'Ant=', 'BEE=2', 'Cat Dog=a b', 'eel =3', 'fox, gnu=0', 'hen=', 'iBis=4'];

const CASES = {
  pairs: { seeds: [4], every: 10, name: 'the input has empty strings, capitals and spaces' },
};

export default defineScenario({
  steps: ['A1'],
  points: 5,
  title: 'with only one worker, each word appears in the correct output file.',
  note: '09-mapreduce#partitions',
  shape: 'story',
  cases: CASES,
  witnesses: { done: 'the job finished' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    const [first, second] = [dice.integer(3, 6), dice.integer(8, 12)];
    const inputs = {
      'file-0': WORDS.slice(0, first).join(' '),
      'file-1': WORDS.slice(first, second).join(' '),
      'file-2': WORDS.slice(second).join(' '),
    };
    if (story.isCase(CASES.pairs))
      story.startJob({ app: 'pairs', inputs: { 'file-0': PAIRS.join('\n') }, reducers: 5 });
    else story.startJob({ inputs, reducers: 3 });
    story.nemesis.endAllFaults();
    story.witness('done', await story.untilDone());
  },
});
