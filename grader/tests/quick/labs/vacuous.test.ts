import { expect, test } from 'vitest';
import { World } from '#harness';
import { createSeed } from '../../../engine/protocol/seeds.ts';
import { explainMissedCoverage } from '../../../engine/parent/score/explanations.ts';
import { Story } from '../../../kit/story.ts';
import { judgeScenario } from '../../../engine/parent/score/score.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';

test('a vacuous result says what happened, what was needed, and what to do', async () => {
  const suite = await readSuite(findLab('lab3'));
  const entry = suite.find(({ id }) => id === '3a-new-term');
  if (!entry) throw new Error('the scenario has gone');
  const explain = (
    count: number,
    missedWitnessReasons: Readonly<Record<string, string>>,
  ): string | undefined => {
    const seeds = Array.from({ length: count }, (_, i) => ({ number: i + 1, seed: `${i}` }));
    const ran = { scenario: entry.id, ran: count, passed: count, failures: [] };
    const result = { ...ran, events: 0, virtual: 0, witnessed: ['old'], wall: 0, memory: 0 };
    const outcome = { kind: 'result', result: { ...result, missedWitnessReasons } } as const;
    return judgeScenario(entry, seeds, true, outcome, () => []).failure?.text;
  };
  expect(explain(10, { voted: 'n1 voted in 1', old: 'nothing' })).toBe(
    'n1 voted in 1. But this scenario can only judge a run in which a server voted in six terms, ' +
      'and that never happened. If another scenario fails, fix that one first. If none does, ' +
      'replay this scenario to see what your program does instead.',
  );
  expect(explain(10, {})).toMatch(/^10 runs finished, and none broke a rule\. But this scenario/);
  expect(explain(1, {})).toMatch(/^This run broke no rule\..* did not happen here\./);
});

test.each([
  ['a reply', 'With seed 3, the scenario last waited 200 ms for a reply, and gave up at 250 ms.'],
  [
    undefined,
    'waited 200 ms for your program, and gave up at 250 ms. That was after its note "Go."',
  ],
])('a vacuous result names the last timeout before the miss: %s', async (what, expected) => {
  const world = new World({ seed: createSeed('a', 3) });
  const story = new Story(world, { seen: 'something happened' });
  await world.run(async () => {
    await story.until(() => false, 50, 'an earlier event');
    story.note('Go.');
    await story.until(() => false, 200, what);
    await story.until(() => true, 100, 'something that happens');
    story.witness('seen', false);
    await story.until(() => false, 100, 'a later event');
  });
  const reasons = story.explainMissedWitnesses();
  expect(explainMissedCoverage(8, { seen: 'something happened' }, ['seen'], reasons)).toContain(
    expected,
  );
});

test('a scenario that ran no seed never passes', async () => {
  const [entry] = await readSuite(findLab('lab1'));
  const result = { ran: 0, passed: 0, failures: [], witnessed: [] };
  const row = judgeScenario(entry, [], false, { kind: 'result', result }, () => []);
  expect(row).toMatchObject({ verdict: 'broken', score: 0 });
});
