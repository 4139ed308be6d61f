import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { createDice } from '#harness';
import { createPractice } from '../../../cli/commands/grade/create-practice.ts';
import { readGradeRequest } from '../../../cli/commands/grade/grade-request.ts';
import { useResultCache } from '../../../practice/saved/result-cache.ts';
import type { RunTask } from '../../../engine/protocol/messages.ts';
import type { TaskRunner } from '../../../engine/parent/pool/host-pool.ts';
import { readEarlierReport } from '../../../cli/commands/grade/verify-report.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

let folder: string;
let runs: number;
beforeEach(() => {
  folder = createTestFolder('results-');
  runs = 0;
});

const answerTo = (code: string, scenario: string) => ({
  kind: 'result',
  result: { failures: [], digests: `${code} in ${scenario}\n` },
});

type Question = { code?: string; scenario?: string; hosts?: string; outcome?: unknown };

/** Runs one task through the cache, on a fake host that counts its runs. */
function ask({ code = 'a', scenario = 's', hosts = 'h', outcome }: Question = {}) {
  const run = async () => (runs++, outcome ?? answerTo(code, scenario));
  const limits = { programs: 3, bytesPerProgram: 1000 };
  const runner = useResultCache({ jobs: 1, run } as unknown as TaskRunner, hosts, folder, limits);
  return runner.run({ code }, { type: 'run', scenario } as RunTask);
}

const listFiles = (): string[] => fs.readdirSync(folder).map((name) => path.join(folder, name));

test('a result is reused only for the same program, task and host', async () => {
  expect([await ask(), await ask()]).toEqual([answerTo('a', 's'), answerTo('a', 's')]);
  expect(runs).toBe(1);
  for (const other of [{ code: 'b' }, { scenario: 't' }, { hosts: 'i' }]) await ask(other);
  expect(runs).toBe(4);
});

test('a runner knows whether it has used a cached result', async () => {
  await ask();
  const run = async (): Promise<unknown> => answerTo('a', 't');
  const runner = useResultCache({ jobs: 1, run } as unknown as TaskRunner, 'h', folder);
  await runner.run({ code: 'a' }, { type: 'run', scenario: 't' } as RunTask);
  expect(runner.hasUsedAny).toBe(false);
  await runner.run({ code: 'a' }, { type: 'run', scenario: 's' } as RunTask);
  expect(runner.hasUsedAny).toBe(true);
});

test("a cached open test doesn't count as a cached scenario", async () => {
  const run = async (): Promise<unknown> => (runs++, { kind: 'result', result: { tests: [] } });
  for (let grade = 0; grade < 2; grade++) {
    const runner = useResultCache({ jobs: 1, run } as unknown as TaskRunner, 'h', folder);
    await runner.run({ code: 'tables' }, { type: 'openTests', maxCpuMs: 1 });
    expect([runs, runner.hasUsedAny]).toEqual([1, false]);
  }
});

test.each([
  { kind: 'hung' },
  { kind: 'broken' },
  { kind: 'result', result: { failures: [{ run: { verdict: 'broken' } }] } },
  { kind: 'result', result: { failures: [{ run: { verdict: 'pass' }, nondeterministic: {} }] } },
])("an outcome that may not repeat isn't cached: %j", async (outcome) => {
  await ask({ outcome });
  expect(await ask()).toEqual(answerTo('a', 's'));
});

test('a damaged cache file never gives a wrong result, and gets repaired', async () => {
  const dice = createDice('damage', 'test');
  for (let round = 0; round < 60; round++) {
    await Promise.all(listFiles().map((file) => fs.promises.rm(file)));
    await ask();
    const [file = ''] = listFiles();
    const bytes = fs.readFileSync(file);
    const at = dice.integer(0, bytes.length - 1);
    fs.writeFileSync(file, dice.chance(0.5) ? bytes.subarray(0, at) : bytes.fill(49, at, at + 1));
    expect(await ask()).toEqual(answerTo('a', 's'));
    const before = runs;
    await ask();
    expect(runs).toBe(before);
  }
});

test("another program's cache file is ignored, and so is an unusable folder", async () => {
  await ask();
  const [first = ''] = listFiles();
  await ask({ code: 'b' });
  fs.copyFileSync(first, listFiles().find((file) => file !== first) ?? '');
  expect(await ask({ code: 'b' })).toEqual(answerTo('b', 's'));
  fs.rmSync(folder, { recursive: true });
  fs.writeFileSync(folder, 'a file');
  expect(await ask()).toEqual(answerTo('a', 's'));
});

test('the number and size of cache files are bounded', async () => {
  for (let n = 0; n < 10; n++) await ask({ code: `program ${n}` });
  for (let n = 0; n < 30; n++) await ask({ scenario: `scenario ${n}` });
  expect(listFiles()).toHaveLength(3);
  expect(Math.max(...listFiles().map((file) => fs.statSync(file).size))).toBeLessThanOrEqual(1000);
});

function readPractice(flags) {
  const assignment = { target: { lab: findLab('lab1') }, settings: {}, hasDefaultTests: true };
  return readGradeRequest(assignment, flags, { entry: undefined, remarks: [] }).options.practice;
}

test('only a practice run uses cached results, and not with --fresh', () => {
  expect(readPractice({ solution: true, verbose: true }).cacheResults).toBeDefined();
  expect(readPractice({ fresh: true })).toMatchObject({ cacheResults: undefined });
});

test('an official grade gets nothing that is meant for practice', () => {
  const valued = [
    'format',
    'output',
    'verify',
    'suites',
    'no-suites',
    'salt',
    'seed-key',
    'budget',
  ];
  for (const flags of [{ json: true }, ...valued.map((flag) => ({ [flag]: 'x' }))])
    expect(createPractice(flags), JSON.stringify(flags)).toBeUndefined();
  expect(readPractice({ json: true })).toBeUndefined();
});

test('--seed-key, or verifying a report from before 1.5.0, selects the old seeds', () => {
  const report = (course) =>
    JSON.stringify({ version: 1, course, lab: 'lab1', score: 0, of: 0, scenarios: [] });
  const top = writeFiles(createTestFolder('verify-'), {
    old: report('1.4.0'),
    new: report('1.5.0'),
  });
  const read = (flags) => {
    const assignment = { target: { lab: findLab('lab1') }, settings: flags, hasDefaultTests: true };
    const earlier = flags.verify && readEarlierReport(flags.verify);
    const { salt, seedKey } = readGradeRequest(assignment, flags, { remarks: [] }, earlier).options;
    return { salt, seedKey };
  };
  expect(read({ 'seed-key': 'pepper' })).toEqual({ seedKey: 'pepper' });
  expect(read({ salt: 'pepper', verify: `${top}/old` })).toEqual({ seedKey: 'pepper' });
  expect(read({ salt: 'pepper', verify: `${top}/new` })).toEqual({ salt: 'pepper' });
});
