import { expect, test } from 'vitest';
import { World } from '#harness';
import { createSeed } from '../../../engine/protocol/seeds.ts';
import { chooseSeeds } from '../../../engine/parent/score/run-scenarios.ts';
import { judgeScenario } from '../../../engine/parent/score/score.ts';
import { judgeReplay } from '../../../practice/debug/replay.ts';
import { listShownCases } from '../../../engine/parent/score/shown-run.ts';
import { createSavedFailure } from '../../../practice/saved/saved-failures.ts';
import { hideScenarios } from '../../../engine/parent/score/hide-scenarios.ts';
import { findUnreachedCases, listCaseNames } from '../../../kit/cases.ts';
import { Story } from '../../../kit/story.ts';
import { findLab } from '../../../labs/run-scenario.ts';

const lab = findLab('lab1');
const restart = { seeds: [2], every: 4, name: 'the bank restarts' };
const scenario = { steps: ['A1'], points: 1, shape: 'story', witnesses: {}, cases: { restart } };
const entry = { id: '1a-mine', part: lab.parts[0], file: '/suite/1a-mine.ts', scenario };

function createStory(number, key = '') {
  const story = new Story(new World({ seed: createSeed('a', number, key) }), {});
  return Object.assign(story, { declaredCases: { restart } });
}

const listSeeds = (isChosen) => Array.from({ length: 16 }, (_, i) => i + 1).filter(isChosen);

test.each([
  [{ seeds: [2, 3] }, [2, 3]],
  [{ seeds: [2], every: 5 }, [2, 7, 12]],
  [{ seeds: [1, 8], every: 8 }, [1, 8, 9, 16]],
])('the case %j runs on seeds %j with any salt', (fields, expected) => {
  const wanted = { name: restart.name, ...fields };
  for (const key of ['', '42'])
    expect(listSeeds((number) => createStory(number, key).isCase(wanted))).toEqual(expected);
});

test('a shuffled case has the same seeds as an option of vary', () => {
  const shuffled = listSeeds((n) => createStory(n).isCase({ ...restart, shuffle: 'ending' }));
  const isVaried = (n) =>
    Object.assign(createStory(n), { variesSetup: true }).vary('ending', [0, 1, 0, 0]);
  expect(shuffled).toEqual(listSeeds(isVaried));
  expect(shuffled).not.toEqual([2, 6, 10, 14]);
});

test.each([
  [undefined, 'needs a name'],
  [{ ...restart, name: ' ' }, 'needs a name'],
  [{ ...restart, seeds: 2 }, 'needs seeds'],
  [{ ...restart, seeds: [] }, 'needs seeds'],
  [{ ...restart, seeds: [0] }, 'needs seeds'],
  [{ ...restart, seeds: [5] }, 'at least 5'],
  [{ name: 'a', seeds: [2], shuffle: 'ending' }, 'can shuffle only'],
])('the malformed case %j is an error only if the scenario asks for it', (one, text) => {
  expect(() => createStory(2).isCase(one)).toThrow(text);
  expect(findUnreachedCases({ one }, 8)).toEqual([expect.stringContaining(text)]);
  expect(listCaseNames({ one, restart }, 2)).toEqual([restart.name]);
});

test('an author is warned about a case that is not listed', () => {
  const story = createStory(1);
  story.isCase(restart);
  story.isCase({ seeds: [1], name: 'unlisted' });
  expect([...story.warnings]).toEqual([expect.stringContaining('Add "unlisted"')]);
});

const run = { verdict: 'fail', violation: { rule: 'at-most-once', proof: [] } };

function failSeed(number) {
  const result = { ran: 1, passed: 0, failures: [{ run, number, seed: 'a' }] };
  return judgeScenario(entry, [], true, { kind: 'result', result }, () => []);
}

test("a failure names its seed's cases, unless the suite hides the scenario", () => {
  expect(failSeed(1).failure).not.toHaveProperty('cases');
  const rows = [failSeed(6)];
  const show = (shows) =>
    JSON.stringify(
      hideScenarios({ rows, parts: [{ rows }] }, { manifest: { shows, showsFor: {} } }),
    );
  expect(show('everything')).toContain(restart.name);
  expect(show('claim') + show('nothing')).not.toContain(restart.name);
});

test.each([
  ['not-possible', [restart.name]],
  ['put-off', [restart.name]],
  ['minimal', []],
])('a report and its replay name the case only for an unshrunk run: %s', (end, names) => {
  const row = failSeed(6);
  const failure = { ...row.failure, shrunkRun: { run, end } };
  const saved = createSavedFailure({ ...row, failure }, { lab, entry: 'index.ts' });
  const replayed = judgeReplay(saved, lab, { kind: 'result', result: { run } }, {});
  expect([failure, replayed.failure].map(listShownCases)).toEqual([names, names]);
});

test('chosen seeds run first, and no seed runs twice', () => {
  const options = { target: { lab }, seeds: 3, firstSeeds: { [entry.id]: [1, 2, 6] } };
  const { seeds, minSeeds } = chooseSeeds(entry, options);
  expect(seeds.slice(0, 7).map(({ number }) => number)).toEqual([1, 2, 6, 3, 4, 5, 7]);
  expect(minSeeds).toBe(3);
});
