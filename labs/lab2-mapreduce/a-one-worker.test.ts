/** Open tests for part A: two unit tests and an example scenario. Run: npm run open lab2 */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab2';
import { expect, test } from 'vitest';
import { groupByKey, partitionPairs } from './tasks.ts';

test('A2: groupByKey groups the values by key and sorts the keys', () => {
  const pairs = [
    ['cat', '1'],
    ['Zoo', '1'],
    ['ant', '2'],
    ['cat', '3'],
  ] as const;
  expect(groupByKey(pairs)).toEqual([
    ['Zoo', ['1']],
    ['ant', ['2']],
    ['cat', ['1', '3']],
  ]);
});

test('partitionPairs returns a list for every reduce task, even one with no keys', () => {
  const job = { reducers: 3, partition: (key: string) => key.length - 1 };
  const pairs = [
    ['a', '1'],
    ['abc', '1'],
    ['b', '1'],
  ] as const;
  expect(partitionPairs(pairs, job)).toEqual([[pairs[0], pairs[2]], [], [pairs[1]]]);
});

const wordCount = defineScenario({
  steps: ['A2'],
  points: 0,
  title: 'one worker counts the words of two files.',
  note: '09-mapreduce#the-model',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startJob({ inputs: { a: 'the cat the dog', b: 'the cat' }, reducers: 2 });
    story.nemesis.endAllFaults();
    await story.untilDone();
  },
});

test('A2: one worker counts the words of two files', async () => {
  const { run, timeline } = await runScenario(wordCount, { lab: 'lab2' });
  expect(run.verdict, timeline()).toBe('pass');
});
