import { expect, test } from 'vitest';
import { World } from '#harness';
import { createSeed } from '../../../engine/protocol/seeds.ts';
import { activeRules, runOnce } from '../../../engine/run/run.ts';
import { loadSuite } from '../../../suites/load-suite.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { writeStandaloneSuite } from '../../../suites/write-suite.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import { Story } from '../../../kit/story.ts';
import { LABS } from '../../../labs/index.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';

const own = (fields) => completeOwnTest({ title: '', async run() {}, ...fields }, findLab('lab1'));

test.each([
  ['a built-in scenario', { ...own({}), finalCheck: undefined }, 1],
  ['a scenario that opts out', own({ finalCheck: { skip: 'it has no nodes' } }), 0],
  ["a student's test", own({}), 0],
  ["a student's test that opts in", own({ finalCheck: true }), 1],
])('the final check and its rules go together in %s', async (_, scenario, expected) => {
  let checks = 0;
  const kit = { ...(await loadKit('lab1')), runFinalCheck: async () => void checks++ };
  await runOnce({ kit, scenario, program: () => ({ start: () => ({}) }), seed: '' });
  const rules = [{ id: 'answers', from: 'A', needsFinalCheck: true }];
  expect([checks, activeRules({ rules }, scenario).length]).toEqual([expected, expected]);
});

test.each(LABS)('$id has a final check, which a scenario skips only with a reason', async (lab) => {
  expect((await loadKit(lab.id)).runFinalCheck).toBeTypeOf('function');
  const unexplained = (await readSuite(lab)).filter(
    ({ scenario: { finalCheck = true } }) => finalCheck !== true && !finalCheck.skip,
  );
  expect(unexplained.map(({ id }) => id)).toEqual([]);
});

test.each(LABS)("a new suite's copy of a $id scenario keeps its ending and setup", async (lab) => {
  const folder = createTestFolder('copy-');
  writeStandaloneSuite(lab, folder);
  const { entries } = await loadSuite(folder, LABS);
  for (const { scenario } of entries)
    expect([Boolean(scenario.finalCheck), scenario.variesSetup]).toEqual([true, true]);
});

test("a suite's scenario has a final check and a varied setup, unless it opts out", async () => {
  const bodies = { plain: '', bare: '}, finalCheck: false, variesSetup: false, unused() {' };
  const { entries } = await loadSuite(writeTestSuite('lab1', bodies), LABS);
  expect(entries.map(({ scenario }) => scenario)).toMatchObject([
    { finalCheck: true, variesSetup: true },
    { finalCheck: false, variesSetup: false },
  ]);
});

function pickSetups(aspect, key, variesSetup = true) {
  return Array.from({ length: 12 }, (_, i) => {
    const story = new Story(new World({ seed: createSeed('a', i + 1, key) }), {});
    return Object.assign(story, { variesSetup }).vary(aspect, [1, 3, 5]);
  });
}

test('every setup occurs equally often with any salt, and only in scenarios that ask', () => {
  const sizes = pickSetups('size', '');
  expect(sizes.slice(0, 3)).toEqual([1, 3, 5]);
  expect(sizes.toSorted().join('')).toBe('111133335555');
  expect(pickSetups('size', '42')).toEqual(sizes);
  expect(pickSetups('backlog', '')).not.toEqual(sizes);
  expect(new Set(pickSetups('size', '', false))).toEqual(new Set([1]));
});

test('a cluster of one server is outside the contract, and the error says so', async () => {
  const story = (await loadKit('lab3')).createStory(new World({ seed: '' }), {});
  expect(() => story.startServers(1)).toThrow('two to seven servers, not 1');
});
