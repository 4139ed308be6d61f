import { expect, test } from 'vitest';
import { solutionEntry } from '../../../../engine/parent/grade.ts';
import { chooseSeeds } from '../../../../engine/parent/score/run-scenarios.ts';
import { ScenarioRun } from '../../../../engine/parent/score/scenario-run.ts';
import { judgeScenario } from '../../../../engine/parent/score/score.ts';
import { performTask } from '../../../../engine/host/perform-task.ts';
import type { RunTask, ScenarioResult } from '../../../../engine/protocol/messages.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';
import { seedNumber } from '../../../../kit/wide/index.ts';
import { findLab, loadKit, loadProgram } from '../../../../labs/run-scenario.ts';

const lab = findLab('lab3');
const kit = await loadKit('lab3');
const entry =
  (await readSuite(lab)).find(({ id }) => id === '3b-late-commit') ?? expect.unreachable();
const { scenario } = entry;
const solution = await loadProgram(solutionEntry(lab), lab);
const startAfter =
  (prepare: (env: { work(ms: number): void }) => void): NodeProgram =>
  (life) => ({
    start(env, config) {
      prepare(env);
      return solution(life).start(env, config);
    },
  });
const stalling = startAfter((env) => env.work(600_000));
const throwing = startAfter(() => {
  throw new Error('a bug');
});
/**
 * Disable the timing rules, which would catch the stalling program on the first seed. The stall
 * then shows up only as missed coverage conditions (witnesses).
 */
const ignoredRules = kit.rules.rules.filter((rule) => rule.judgesSpeed).map(({ id }) => id);

/** Grades a story with 8 default seeds. The program stalls, except on the seeds in `awake`. */
async function gradeStalling(
  awake: Record<number, NodeProgram>,
  seeds?: number,
  events?: number,
  givesUp = (_seed: number) => false,
) {
  let number = 0;
  const run: typeof scenario.run = (story) => {
    number = seedNumber(story);
    story.hasGivenUp = givesUp(number);
    return scenario.run(story);
  };
  const program: NodeProgram = (...args) => (awake[number] ?? stalling)(...args);
  const watchdog = { runBegins() {}, nameNode() {}, enterNode() {}, leaveNode() {} };
  const scenarios = { [entry.id]: { ...scenario, run, ignoredRules } };
  const context = { kit, program, scenarios, watchdog, reportProgress() {} };
  const choice = chooseSeeds(entry, { target: { lab }, seeds });
  const budget = events && { eventBudget: { ...choice.eventBudget, events } };
  const task = { type: 'run', scenario: entry.id, rerunRate: 0, tailSize: 1, ...choice, ...budget };
  const batched = new ScenarioRun(task as RunTask, async (batch) => ({
    kind: 'result',
    result: (await performTask(batch, context)) as ScenarioResult,
  }));
  const outcomes = await Promise.all(batched.batches.map((batch) => batched.runBatch(batch)));
  const outcome = outcomes.find(Boolean) ?? expect.unreachable();
  const row = judgeScenario(entry, choice.seeds, true, outcome, () => [], choice.minSeeds);
  expect(batched.countProgress(row.seeds.ran)).toBe(choice.minSeeds);
  return [row.verdict, row.score, row.seeds.ran];
}

test.each([undefined, 1, 30])('the 80th seed may reach a witness (--seeds %s)', async (seeds) => {
  expect(await gradeStalling({ 80: solution }, seeds)).toEqual(['pass', scenario.points, 80]);
});

test('a program that always stalls gets no points', async () => {
  expect(await gradeStalling({})).toEqual(['vacuous', 0, 80]);
});

test('a bug on an extra seed counts, even if a later seed would pass', async () => {
  expect(await gradeStalling({ 40: throwing, 41: solution })).toEqual(['fail', 0, 40]);
});

test('the event budget ends the search, but never before twice the requested seeds', async () => {
  expect(await gradeStalling({}, undefined, 1)).toEqual(['vacuous', 0, 21]);
  expect(await gradeStalling({}, 30, 1)).toEqual(['vacuous', 0, 61]);
});

test.each([
  [undefined, 8],
  [1, 8],
  [30, 30],
])('no extra seed runs if every default seed gave up (--seeds %s)', async (seeds, ran) => {
  expect(await gradeStalling({}, seeds, undefined, () => true)).toEqual(['vacuous', 0, ran]);
});

test.each([1, 8])('the extra seeds run if seed %s did not give up', async (hopeful) => {
  const givesUp = (seed) => seed !== hopeful;
  expect(await gradeStalling({ 12: solution }, 1, undefined, givesUp)).toEqual([
    'pass',
    scenario.points,
    12,
  ]);
});
