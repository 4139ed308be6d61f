import { expect, test } from 'vitest';
import { solutionEntry } from '../../../../engine/parent/grade.ts';
import { loadKit, findLab, loadProgram } from '../../../../labs/run-scenario.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';
import { judgeScenario } from '../../../../engine/parent/score/score.ts';
import type { ScenarioResult } from '../../../../engine/protocol/messages.ts';
import { wrapText } from '../../../../formats/text/terminal-style.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { performTask } from '../../../../engine/host/perform-task.ts';
import type { TaskContext } from '../../../../engine/host/tasks/task-context.ts';
import { createSeed } from '../../../../engine/protocol/seeds.ts';

const lab = findLab('lab1');
const kit = await loadKit('lab1');
const entry = (await readSuite(lab)).find(({ id }) => id === '1a-first-call');
if (!entry) throw new Error('no such scenario');
const honest = await loadProgram(solutionEntry(lab), lab);

/** State that survives restarts and runs, which the sandbox normally prevents. */
let started = 0;
type Net = { send(to: string, message: unknown): void };
const remembers: NodeProgram = (life) => {
  const { start } = honest(life);
  return {
    start(env: never, world: never) {
      started++;
      const { net } = env as { net: Net };
      if (life.node === 'c1') net.send('bank', { kind: 'note', extra: started });
      return start(env, world);
    },
  };
};

const bench = (program: NodeProgram): TaskContext => ({
  kit,
  program,
  scenarios: { [entry.id]: entry.scenario },
  watchdog: { runBegins() {}, nameNode() {}, enterNode() {}, leaveNode() {} },
  reportProgress() {},
});

const seeds = [1, 2, 3].map((number) => ({ number, seed: createSeed(entry.id, number) }));
const task = {
  type: 'run',
  scenario: entry.id,
  seeds,
  keepGoing: false,
  rerunRate: 1,
  tailSize: 10,
} as const;

test("the report shows where a nondeterministic program's runs diverge", async () => {
  const result = (await performTask(task, bench(remembers))) as ScenarioResult;
  const row = judgeScenario(entry, seeds, true, { kind: 'result', result }, () => []);
  expect(row.verdict).toBe('nondeterministic');
  const text = row.failure?.text?.replaceAll(/[0-9a-f]{16}/g, 'DIGEST') ?? '';
  expect(wrapText(text, 80)).toMatchInlineSnapshot(`
    [
      "The same seed gave two different runs (DIGEST and DIGEST). They diverge at event",
      "4. One run: at 0 ms c1 → bank: note {extra: 6}. The other: at 0 ms c1 → bank:",
      "note {extra: 8}. A node must get all its input from its messages, its disk and",
      "Env.",
    ]
  `);
});

test("a deterministic program isn't flagged", async () => {
  const result = (await performTask(task, bench(honest))) as ScenarioResult;
  expect(result).toMatchObject({ passed: 3, failures: [] });
});
