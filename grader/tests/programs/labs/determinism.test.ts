import { afterAll, expect, test } from 'vitest';
import { solutionEntry } from '../../../engine/parent/grade.ts';
import { findLab, runScenario } from '../../../labs/run-scenario.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import { openOneHost } from '../../support/open-one-host.ts';
import { createSeed } from '../../../engine/protocol/seeds.ts';

const lab = findLab('lab1');

const { program: solution } = await openSubmission(lab, solutionEntry(lab));
const pool = await openOneHost(lab);
afterAll(() => pool.workers.end());

const digest = async (scenario: string, seed: string): Promise<string> => {
  const task = {
    type: 'run',
    scenario,
    seeds: [{ number: 1, seed }],
    keepGoing: true,
    rerunRate: 0,
    tailSize: 1,
    tracesPasses: true,
  } as const;
  const settled = await pool.workers.run(solution, task);
  if (settled.kind !== 'result' || !settled.result.passing)
    throw new Error(JSON.stringify(settled));
  return settled.result.passing.run.digest;
};

test('20 runs of one seed are identical', async () => {
  const seeds = Array.from({ length: 10 }, () => ({ number: 1, seed: createSeed('1d-storm', 1) }));
  // The host runs each seed twice, and reports any difference as a failure.
  const settled = await pool.workers.run(solution, {
    type: 'run',
    scenario: '1d-storm',
    seeds,
    keepGoing: true,
    rerunRate: 1,
    tailSize: 1,
  });
  if (settled.kind !== 'result') throw new Error(JSON.stringify(settled));
  expect(settled.result).toMatchObject({ ran: 10, passed: 10, failures: [] });
});

test.each(['1a-swarm', '1b-swarm', '1c-storm', '1d-storm'])(
  '%s gives the same digest with and without the compartment',
  async (id) => {
    const entry = pool.suite.find((one) => one.id === id);
    if (!entry) throw new Error(id);
    for (const seed of [createSeed(id, 1), createSeed(id, 2)]) {
      const scenario = { finalCheck: true, variesSetup: true, ...entry.scenario };
      const recorded = await runScenario(scenario, {
        lab: lab.id,
        entry: solutionEntry(lab),
        seed,
      });
      expect(await digest(id, seed)).toBe(recorded.run.digest);
    }
  },
);
