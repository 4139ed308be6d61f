import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import {
  chooseSecondLookParts,
  NO_PASS,
  planRecheck,
} from '../../../practice/progress/pass-history.ts';
import * as grading from '../../../engine/parent/grade-submission.ts';
import type { GradeSetup } from '../../../engine/parent/score/run-scenarios.ts';
import type { GradedScenario } from '../../../engine/parent/score/score.ts';
import { takeSecondLook, type SecondLookPlan } from '../../../practice/debug/second-look.ts';
import type { RunTask } from '../../../engine/protocol/messages.ts';
import * as tables from '../../../engine/parent/explain/table-tests.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import { countDefaultSeeds } from '../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { failedTestLines } from '../../../formats/text/second-look-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { readSampleProgram } from '../../support/sample-program.ts';
import { createHostInProcess } from '../../support/host-in-process.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { editSources } from '../../../tools/edit-source.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

/** Opens the solution as a student would submit it. */
async function openSample(id: string, edit?: [from: string, to: string]) {
  const lab = findLab(id);
  const own = createTestFolder(id);
  const files = edit ? editSources(readSampleProgram(lab), ...edit) : readSampleProgram(lab);
  for (const [file, text] of Object.entries(files)) {
    fs.writeFileSync(path.join(own, path.basename(file)), text);
  }
  const submission = await openSubmission(lab, path.join(own, 'index.ts'), 'solution');
  const host = createHostInProcess(await loadKit('lab1'), {});
  return { lab, own, submission, host };
}

async function runOpenTests(id: string, parts: string, edit?: [from: string, to: string]) {
  const { lab, submission, host } = await openSample(id, edit);
  const chosen = lab.parts.filter((part) => parts.includes(part.id));
  return Promise.all(chosen.map((part) => tables.runTableTests(part, submission, host)));
}

test.each([
  ['lab2', 'A', [2]],
  ['lab3', 'ABCD', [16, 25, 0, 7]],
  ['lab4', 'AB', [9, 5]],
  ['lab5', 'ABC', [13, 2, 21]],
])('the solution of %s passes every table of the parts %s', async (lab, parts, counts) => {
  const results = await runOpenTests(lab, parts);
  expect(results.flat().filter(({ title, ...rest }) => Object.keys(rest).length > 0)).toEqual([]);
  expect(results.map(({ length }) => length)).toEqual(counts);
});

test('a sort without a comparator fails the row that has two digits', async () => {
  const [results = []] = await runOpenTests('lab3', 'B', [
    'toSorted((a, b) => b - a)',
    'toSorted().toReversed()',
  ]);
  expect(failedTestLines(results, 'lab3b', style).slice(0, 4)).toEqual([
    '1 open test fails: npm run open lab3b',
    expect.stringContaining('what a leader commits > match indexes [10,9,2] have majority index 9'),
    '    majorityIndex([10, 9, 2]) returned 2',
    '    expected 9, but got 2',
  ]);
});

test('a failure in part B finds the failing test of part A, in any design', async () => {
  const { lab, own, submission, host } = await openSample('lab3');
  const votes = path.join(own, 'votes.ts');
  const find = () => tables.findFailingTests(lab.parts, 'B1', submission, host);
  fs.writeFileSync(votes, 'export const isMajority = (count, all) => count >= all / 2;');
  const { part, results = [] } = (await find()) ?? {};
  expect(part).toBe('A');
  expect(results.filter(({ isSkipped }) => isSkipped)).toHaveLength(10);
  expect(results.flatMap(({ calls = [] }) => calls)).toEqual(['isMajority(2, 4) returned true']);

  fs.writeFileSync(votes, "import './nowhere.ts';");
  expect(failedTestLines((await find())?.results ?? [], 'lab3a', style).join(' ')).toMatch(
    /a-elections.test.ts couldn't be run.*nowhere/,
  );
  fs.writeFileSync(votes, '\n');
  expect(await find()).toBeUndefined();
  fs.rmSync(votes);
  expect(await find()).toBeUndefined();
});

test('a method that throws is shown with the arguments that it received', async () => {
  const store = `export const store = Object.freeze({
    empty: {},
    execute(state, operation) { operation.key = 'changed'; return this.empty.a.b; },
  });`;
  const [[first] = []] = await runOpenTests('lab4', 'A', [
    'export const store',
    `${store} const unused`,
  ]);
  expect(first?.calls).toEqual(['store.execute({}, {op: "put", key: "x", value: "a"}) threw']);
  expect(first?.error).toContain("reading 'b'");
});

const lab = findLab('lab1');
const suite = await readSuite(lab);

/**
 * Runs a second look at part A. The program fails an open test, and gets `verdict` on seed 100 of
 * scenario `id`.
 */
async function hunt(
  verdict: string,
  plan: Partial<SecondLookPlan> = {},
  id = '1a-swarm',
  looked = lab,
  entries = suite,
) {
  const ran: string[] = [];
  const run = (_: unknown, { scenario, seeds }: RunTask) => {
    const bad = seeds.findIndex(({ number }) => scenario === id && number === 100);
    ran.push(...seeds.map(({ number }) => `${scenario} ${number}`));
    const result = { passed: bad < 0 ? seeds.length : bad };
    // Add a delay, because the batch size would grow without limit if batches took no time.
    return setTimeout(seeds.length / 10, { kind: 'result', result });
  };
  // oxlint-disable-next-line require-yield -- only its result matters
  const confirm = vi.spyOn(grading, 'gradeSubmission').mockImplementation(async function* (
    [entry],
    _,
    { seed },
  ) {
    const row = { id: entry?.id, verdict: seed === 100 ? verdict : 'pass' } as GradedScenario;
    return { lab, rows: [row], parts: [] };
  });
  const program = { studentLabs: [] };
  const submission = { forScenario: () => program, forPart: () => program };
  const tests = vi.spyOn(tables, 'runTableTests').mockResolvedValue([{ title: 't', error: 'e' }]);
  const setup = { suite: entries, submission, runner: { jobs: 1, run } } as unknown as GradeSetup;
  const look = await takeSecondLook({ parts: ['A'], ms: 0, ...plan }, setup, {
    target: { lab: looked },
  });
  confirm.mockRestore();
  tests.mockRestore();
  return { ...look, ran };
}

test('a second look runs every seed of an unscored scenario, even with no time left', async () => {
  const [first] = suite;
  const part = { ...first.part, scenarios: [], unscored: ['1a-edge'] };
  const edge = { id: '1a-edge', part, scenario: { ...first.scenario, seeds: 100 } };
  const { find, ran } = await hunt('fail', {}, edge.id, { ...lab, parts: [part] }, [edge]);
  expect(find?.rows[0]?.id).toBe(edge.id);
  expect(ran).toEqual(Array.from({ length: 100 }, (_, i) => `1a-edge ${i + 1}`));
});

test.each(['1a-swarm', '1a-first-call'])(
  'a second look finds a failing seed of %s, even if an open test fails',
  async (id) => {
    const { find, tests, ran } = await hunt('fail', { ms: undefined }, id);
    const [usual = 0] = suite.flatMap((one) =>
      one.id === id ? countDefaultSeeds(lab, one.scenario) : [],
    );
    const own = ran.filter((run) => run.startsWith(`${id} `));
    expect(own).toEqual(own.map((_, i) => `${id} ${usual + 1 + i}`));
    expect([find?.rows[0]?.id, tests.length]).toEqual([id, 1]);
  },
);

test.each(['broken', 'not-started', 'pass'])(
  "a seed that is %s when it runs again isn't reported",
  async (verdict) => {
    expect((await hunt(verdict)).find).toBeUndefined();
  },
);

test('a seed that failed an earlier second look is tried first', async () => {
  expect(await hunt('fail', { earlier: { '1a-swarm': 100 } })).toMatchObject({ ran: [], find: {} });
});

test('a passing part gets only one second look while another is unfinished', () => {
  const green = lab.parts.slice(0, 1).map((part) => ({ part, isNew: true }));
  const choose = (verdict: string, completed = lab.parts.slice(0, 0)): string[] => {
    const rows = [
      { steps: ['A1'], verdict: 'pass' },
      { steps: ['B1'], verdict },
    ] as GradedScenario[];
    return chooseSecondLookParts({ lab, rows, parts: [], target: { lab }, completed }, green);
  };
  expect([choose('pass'), choose('fail'), choose('fail', lab.parts)]).toEqual([['A'], [], ['A']]);
});

test('a grade with a failure to fix gets no second look, even at a part that it completed', () => {
  const [a, b] = lab.parts;
  const choose = (verdict: string): string[] => {
    const rows = [
      { steps: ['A1'], verdict: 'pass' },
      { steps: ['B1'], verdict },
    ];
    const parts = [a, b].map((part, i) => ({ part, rows: [rows[i]] }));
    const graded = { lab, rows, parts, target: { lab }, completed: [a] };
    return chooseSecondLookParts(graded, [{ part: a, isNew: true }]);
  };
  expect([choose('not-started'), choose('fail')]).toEqual([['A'], []]);
});

test('a recheck includes an earlier step that failed last time', () => {
  const hashes = new Map(suite.map(({ id }) => [id, id === '1a-no-reply' ? NO_PASS : 'new']));
  const passes = { suite, outdatedSteps: [], hashes, codeHash: 'new' };
  for (const target of [
    { lab, step: 'A3' },
    { lab, pieces: ['A3', 'B1'] },
  ]) {
    const recheck = planRecheck({ lab, rows: [], parts: [] }, target, passes);
    expect(recheck).toEqual({ steps: ['A2'], scenarios: ['1a-no-reply'] });
  }
});

test.each([
  ['on its own earlier labs', true, { studentLabs: [lab], base: undefined }],
  ['on the reference', false, { studentLabs: [], base: undefined }],
  ['with a fixed --base', false, { studentLabs: [lab], base: 'solution:lab3' }],
])('a part that passed %s announces a rerun on the reference: %s', async (_, isRerun, facts) => {
  const program = { studentLabs: facts.studentLabs };
  const bundleOnReference = vi.fn<() => Promise<undefined>>();
  const submission = { forScenario: () => program, forPart: () => program, bundleOnReference };
  const stop = new AbortController();
  const run = async (_program, { seeds }) => {
    if (seeds[0].number > 1) stop.abort(); // The extra seeds have begun.
    return { kind: 'result', result: { passed: seeds.length } };
  };
  const tests = vi.spyOn(tables, 'runTableTests').mockResolvedValue([]);
  const onStart = vi.fn<(isRerun: boolean) => void>();
  await takeSecondLook(
    { parts: ['A'], onStart },
    { suite, submission, runner: { jobs: 1, run } },
    { target: { lab }, base: facts.base, signal: stop.signal },
  );
  tests.mockRestore();
  expect(onStart.mock.calls).toEqual([[isRerun]]);
  expect(bundleOnReference).toHaveBeenCalledTimes(Number(isRerun));
});
