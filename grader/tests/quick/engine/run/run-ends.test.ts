import path from 'node:path';
import { expect, test } from 'vitest';
import type { Script } from '#harness';
import type { BankStory } from '#kit/lab1';
import { completeOwnTest } from '../../../../kit/own-test.ts';
import { solutionEntry } from '../../../../engine/parent/grade.ts';
import { ROOT } from '../../../../course/paths.ts';
import { SUBMISSION_FILE } from '../../../../engine/language/evaluate.ts';
import { runOnce, runScript } from '../../../../engine/run/run.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { loadKit, findLab, loadProgram } from '../../../../labs/run-scenario.ts';

const lab = findLab('lab3');

/** Runs a Lab 1 client that wakes up every `period` ms, and never ends a call. */
async function runPolling(period: number, run: (story: BankStory) => Promise<unknown>) {
  const lab1 = findLab('lab1');
  const start = (env) => {
    env.spawn('poll', async () => {
      for (;;) await env.sleep(period);
    });
    return { call: () => new Promise(() => {}) };
  };
  const options = { title: '', steps: ['A1'], finalCheck: false, limits: { events: 3000 } };
  const play = async (story: BankStory): Promise<void> => {
    story.addClients(['c1']);
    await run(story);
  };
  const scenario = completeOwnTest({ ...options, run: play }, lab1);
  return runOnce({ kit: await loadKit('lab1'), scenario, program: () => ({ start }), seed: 's' });
}

test('a loop that sleeps for 10 ms may idle beyond the limit on events', async () => {
  const { verdict, events } = await runPolling(10, (story) => story.sleep(100_000));
  expect(verdict).toBe('pass');
  expect(events).toBeGreaterThan(9000);
});

test('a loop that sleeps for less is stopped at the limit', async () => {
  const { violation } = await runPolling(9, (story) => story.sleep(100_000));
  expect(violation?.text).toMatch(/had 3,000 events .* never longer than 9 ms/);
});

test('a program that polls for a result that never comes is stopped after an hour', async () => {
  const { violation, at } = await runPolling(1000, (story) => story.deposit('c1', 1));
  expect(violation?.text).toMatch(/of c1, called at 0 ms, has not settled, and the run had/);
  expect(at).toBeLessThan(2 * 3_600_000);
});

test("an endless run's script has an end time, so a correct program passes it", async () => {
  const kit = await loadKit(lab.id);
  const spinning = await loadProgram(
    path.join(ROOT, 'grader/tests/support/odd-programs/spins.ts'),
    lab,
  );
  const found = (await readSuite(lab)).find(({ id }) => id === '3a-quiet-leader');
  if (!found) throw new Error('no such scenario');
  const scenario = { ...found.scenario, limits: { time: 3_600_000, events: 5000 } };
  const scripts: Script[] = [];
  const onScript = (script: Script): void => void scripts.push(script);
  const options = { kit, scenario, program: spinning, onScript };
  const { violation, stack } = await runOnce({ ...options, seed: 's' });
  expect(violation?.rule).toBe('run-ends');
  // The violation names the spinning node, what it does, and the source line.
  expect(violation?.node).toMatch(/^n[123]$/);
  expect(violation?.text).toMatch(/n[123] slept [\d,]+ times in the last 1,000 events.* than 0 ms/);
  expect(stack).toContain(SUBMISSION_FILE);
  const script = scripts[0] as Script;
  const telling = { kit, rules: [], options: {} };
  const still = await runScript({ ...telling, program: spinning, script });
  expect(still.violation?.rule).toBe('run-ends');
  const program = await loadProgram(solutionEntry(lab), lab);
  expect((await runScript({ ...telling, program, script })).verdict).toBe('pass');
  // Servers send heartbeats forever, so even the solution fails if the script has no end time.
  const { until: _, ...endless } = script;
  expect((await runScript({ ...telling, program, script: endless })).verdict).toBe('fail');
});
