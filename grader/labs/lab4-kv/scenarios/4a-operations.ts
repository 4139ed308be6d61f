import {
  defineScenario,
  drawStoreKeys,
  OperationDice,
  createLongestValue,
  createSplitPuts,
  type KvStory,
} from '#kit/lab4';
import { OVER_1024 } from '#kit/wide';

/** Includes names that plain objects inherit, which must work like any other key. */
const KEYS = ['x', 'constructor', 'hasOwnProperty'] as const;

async function fillStore(story: KvStory): Promise<void> {
  const operations = [...createSplitPuts(), ...createLongestValue(story, 'long')];
  for (let i = 0; i < OVER_1024; i++) operations.push({ op: 'put', key: `m${i}`, value: `${i}` });
  for (const operation of operations) await story.execute('s1', operation);
  for (const { key } of operations.filter((_, i) => i < 60 || i % 49 === 0))
    await story.execute('s1', { op: 'get', key });
  await story.execute('s1', { op: 'get', key: `m${OVER_1024 - 1}` });
}

const CASES = {
  manyKeys: { seeds: [2], every: 10, name: 'the store holds over a thousand keys' },
};

export default defineScenario({
  steps: ['A1'],
  points: 3,
  title: "each operation returns the key's previous value.",
  note: '17-consistency#the-operations',
  shape: 'story',
  finalCheck: { skip: 'Step A1 has no servers, and every result is checked as it returns.' },
  cases: CASES,
  witnesses: { all: 'all operations were answered' },
  async run(story) {
    story.startStore('s1');
    story.world.declareCalm();
    for (const key of KEYS) {
      await story.execute('s1', { op: 'get', key });
      await story.execute('s1', { op: 'append', key, value: story.nextValue() });
      await story.execute('s1', { op: 'append', key, value: story.nextValue() });
      await story.execute('s1', { op: 'put', key, value: '' });
      await story.execute('s1', { op: 'cas', key, expected: null, value: story.nextValue() });
      await story.execute('s1', { op: 'cas', key, expected: '', value: story.nextValue() });
      await story.execute('s1', { op: 'get', key });
      await story.execute('s1', { op: 'put', key, value: null });
      await story.execute('s1', { op: 'cas', key, expected: null, value: story.nextValue() });
      await story.execute('s1', { op: 'get', key });
      // The empty string is distinct from null, whichever operation writes it.
      await story.execute('s1', { op: 'put', key, value: null });
      await story.execute('s1', { op: 'cas', key, expected: '', value: story.nextValue() });
      await story.execute('s1', { op: 'append', key, value: '' });
      await story.execute('s1', { op: 'cas', key, expected: '', value: null });
      await story.execute('s1', { op: 'cas', key, expected: null, value: '' });
      await story.execute('s1', { op: 'get', key });
    }
    const operations = new OperationDice(story, drawStoreKeys(story.dice, 8));
    for (let i = 0; i < 80; i++) {
      const operation = operations.draw();
      const answer = await story.execute('s1', operation);
      operations.noteOutcome(operation, { status: 'ok', answer });
    }
    story.witness('all');
    if (story.isCase(CASES.manyKeys)) await fillStore(story);
  },
});
