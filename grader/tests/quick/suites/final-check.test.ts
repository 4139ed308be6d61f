import path from 'node:path';
import { expect, test } from 'vitest';
import { World } from '#harness';
import { createSeed } from '../../../engine/protocol/seeds.ts';
import { activeRules, runOnce } from '../../../engine/run/run.ts';
import { loadSuite } from '../../../suites/load-suite.ts';
import { findCopiesWithoutEnding } from '../../../suites/suite-warnings.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { writeStandaloneSuite } from '../../../suites/write-suite.ts';
import { addRules } from '../../../kit/lab-kit.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import { Story } from '../../../kit/story.ts';
import { LABS } from '../../../labs/index.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { editFile } from '../../../tools/edit-source.ts';
import { createTestFolder } from '../../support/temp-folder.ts';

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

test('a copy of a built-in scenario gets a warning unless it has a final check', async () => {
  const folder = createTestFolder('copy-');
  writeStandaloneSuite(findLab('lab6'), folder);
  const warn = async () => findCopiesWithoutEnding(await loadSuite(folder, LABS));
  expect(await warn()).toEqual([]);
  editFile(path.join(folder, 'scenarios/6a-lost-messages.ts'), 'finalCheck: true,', '');
  expect(await warn()).toEqual([expect.stringContaining('has no final check')]);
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

test("a suite's rule doesn't activate a final check's rule with the same ID", async () => {
  const createBook = (text, delay, fields) => ({
    rules: [{ id: 'recovers', from: 'A', ...fields }],
    monitors: [
      {
        rules: ['recovers'],
        create({ after, report }) {
          after(delay, () => report('recovers', '', text, []));
          return { observe() {} };
        },
      },
    ],
  });
  const lab = {
    ...(await loadKit('lab1')),
    rules: createBook('lab', 1, { needsFinalCheck: true }),
  };
  const kit = addRules(lab, createBook('suite', 2, {}));
  const scenario = own({ run: (story) => story.sleep(5) });
  const run = await runOnce({ kit, scenario, program: () => ({ start: () => ({}) }), seed: '' });
  expect(run.violation?.text).toBe('suite');
});
