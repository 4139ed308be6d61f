import { expect, onTestFinished, test } from 'vitest';
import { finishGrade, grade, solutionEntry } from '../../../engine/parent/grade.ts';
import { performTask } from '../../../engine/host/perform-task.ts';
import type { ScenarioResult } from '../../../engine/protocol/messages.ts';
import { findLab, loadKit, loadProgram } from '../../../labs/run-scenario.ts';
import { judgeScenario } from '../../../engine/parent/score/score.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { openOneHost } from '../../support/open-one-host.ts';
import { createSeed } from '../../../engine/protocol/seeds.ts';

const lab = findLab('lab3');
/** Only about one run in four reaches the rarest of this scenario's witnesses. */
const entry = (await readSuite(lab)).find(({ id }) => id === '3b-any-history');

test('a scenario runs extra seeds until it reaches a rare witness', async () => {
  if (!entry) throw new Error('the scenario has gone');
  const seeds = Array.from({ length: 60 }, (_, i) => ({
    number: i + 1,
    seed: createSeed(entry.id, i + 1),
  }));
  const context = {
    kit: await loadKit('lab3'),
    program: await loadProgram(solutionEntry(lab), lab),
    scenarios: { [entry.id]: entry.scenario },
    watchdog: { runBegins() {}, nameNode() {}, enterNode() {}, leaveNode() {} },
    reportProgress() {},
  };
  const run = async (minSeeds: number) => {
    const settings = { keepGoing: false, rerunRate: 0, tailSize: 1 };
    const task = { type: 'run', scenario: entry.id, seeds, minSeeds, ...settings } as const;
    const result = (await performTask(task, context)) as ScenarioResult;
    const outcome = { kind: 'result', result } as const;
    return { ran: result.ran, row: judgeScenario(entry, seeds, true, outcome, () => [], minSeeds) };
  };
  const { ran, row } = await run(1);
  expect(row.verdict).toBe('pass');
  expect(ran).toBeGreaterThan(1);
  expect(ran).toBeLessThan(60);
  expect((await run(ran + 3)).ran).toBe(ran + 3);
});

test("grading with a report's seed counts reruns the same seeds", async () => {
  const { workers, suite } = await openOneHost(lab);
  onTestFinished(() => workers.end());
  const few = suite.map((one) => ({ ...one, scenario: { ...one.scenario, seeds: 1 } }));
  const run = async (seeds?: Record<string, number>) => {
    const asked = { target: { lab }, entry: solutionEntry(lab), only: '3b-any-history', seeds };
    const { rows } = await finishGrade(grade(asked, { workers, suite: few }));
    return rows[0];
  };
  const first = await run();
  expect(first?.seeds.ran).toBeGreaterThan(1);
  const second = await run({ '3b-any-history': first?.seeds.asked ?? 0 });
  expect([second?.verdict, second?.digests]).toEqual([first?.verdict, first?.digests]);
});

test('fewer seeds neither excuse a missing witness nor miss a rare one', async () => {
  const { workers, suite } = await openOneHost(lab);
  onTestFinished(() => workers.end());
  const run = async (extra: Record<string, string>) => {
    const changed = suite.map((one) => {
      const witnesses = { ...one.scenario.witnesses, ...extra };
      return { ...one, scenario: { ...one.scenario, witnesses } };
    });
    const asked = { target: { lab }, entry: solutionEntry(lab), only: '3b-any-history', seeds: 1 };
    return (await finishGrade(grade(asked, { workers, suite: changed }))).rows[0];
  };
  const rare = await run({});
  expect(rare?.verdict).toBe('pass');
  expect(rare?.seeds.ran).toBeGreaterThan(1);
  expect(await run({ never: 'it never happens' })).toMatchObject({ score: 0 });
});
