import path from 'node:path';
import { expect, test } from 'vitest';
import type { Script } from '#harness';
import { solutionEntry } from '../../../../engine/parent/grade.ts';
import { ROOT } from '../../../../course/paths.ts';
import { SUBMISSION_FILE } from '../../../../engine/language/evaluate.ts';
import { runOnce, runScript } from '../../../../engine/run/run.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { loadKit, findLab, loadProgram } from '../../../../labs/run-scenario.ts';

const lab = findLab('lab3');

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
