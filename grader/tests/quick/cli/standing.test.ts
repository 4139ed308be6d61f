/** Checks that the five places that suggest a next step agree, for a table of student states. */
import { afterEach, expect, test, vi } from 'vitest';
import { trySavingGrade } from '../../../cli/commands/grade/save-grade.ts';
import { readGradeRequest } from '../../../cli/commands/grade/grade-request.ts';
import { findTopic } from '../../../cli/commands/hint/hint.ts';
import { parseTarget } from '../../../cli/args/targets.ts';
import type { Grade } from '../../../engine/parent/grade.ts';
import {
  scoreParts,
  type GradedScenario,
  type Verdict,
} from '../../../engine/parent/score/score.ts';
import * as reports from '../../../practice/saved/grade-reports.ts';
import * as records from '../../../practice/saved/record-file.ts';
import * as stepFailures from '../../../practice/saved/step-failures.ts';
import { hashLabCode } from '../../../practice/saved/program-files.ts';
import {
  chooseScenarios,
  type SuiteEntry,
} from '../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { listFailedSteps } from '../../../formats/text/failures.ts';
import { nextStepLines } from '../../../formats/text/next-step.ts';
import { progressLines } from '../../../formats/text/progress-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import type { PageResult } from '../../../site/editor/grading/page-grade.ts';
import { toFaultKey } from '../../../site/editor/grading/worker/counting-runner.ts';
import { createPageResult } from '../../../site/editor/grading/worker/page-result.ts';
import { readHistory, toLabHistory } from '../../../site/storage/history.ts';
import { renderFrontPage } from '../../../site/front-page.ts';
import { createEmptyProgress, readProgress } from '../../../practice/read-progress.ts';
import { computeHistoryStatus } from '../../../practice/progress/lab-history.ts';
import * as versions from '../../../cli/commands/grade/save-version.ts';
import { listFailures } from '../../../engine/parent/explain/order-failures.ts';
import { addEditor, readCourse } from '../../../site/course.ts';
import { renderLabCards } from '../../../site/lab-cards.ts';
import { renderFailureFolds } from '../../../site/failure-folds.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
afterEach(() => vi.restoreAllMocks());

/** Results by step or part. Anything unlisted passes, and `skeleton` means an unedited part. */
type Findings = Readonly<Record<string, Verdict | 'unclaimed' | 'skeleton'>>;
type Graded = readonly [target: string, findings?: Findings, code?: 'earlier code'];

function createGrade(target: GradeTarget, suite: readonly SuiteEntry[], findings: Findings): Grade {
  const rows = chooseScenarios(suite, target, undefined).map(
    ({ id, part, scenario }): GradedScenario => {
      const { title, note, points } = scenario;
      const steps = target.step ? [target.step] : scenario.steps;
      const [step = ''] = steps;
      const found = findings[step] ?? findings[part.id] ?? 'pass';
      const seeds = { asked: 1000, ran: 1, passed: 0 };
      const row = { id, part: part.id, steps, title, note, points, seeds, score: 0 };
      const base = { ...row, events: 0, virtual: 0, wall: 0 };
      const todo = { ...base, verdict: 'not-started', failure: { step, places: [] } } as const;
      if (found === 'pass') return { ...base, verdict: found, score: points };
      if (found === 'skeleton') return { ...todo, isEdited: false };
      const isEdited = part.independent && { isEdited: true };
      if (found === 'not-started') return { ...todo, ...isEdited };
      const faults = part.steps.find((one) => one.id === step)?.claims?.slice(-1) ?? [];
      if (found === 'unclaimed') return { ...todo, ...isEdited, unclaimed: { faults } };
      return { ...base, verdict: found, failure: { text: 'What happened.', places: [] } };
    },
  );
  return { lab: target.lab, rows, parts: scoreParts(target.lab, rows, suite) };
}

/** Replaces `.grades` with in-memory storage. */
function keepInMemory(): void {
  const files: Record<string, string[]> = {};
  let last: reports.GradeReport | undefined;
  vi.spyOn(records, 'readRecord').mockImplementation((name) => files[name] ?? []);
  vi.spyOn(records, 'addToRecord').mockImplementation((name, lines) => {
    (files[name] ??= []).push(...lines);
  });
  vi.spyOn(reports, 'saveReport').mockImplementation((report) => void (last = report));
  vi.spyOn(stepFailures, 'saveStepFailures').mockReturnValue();
  vi.spyOn(versions, 'trySavingVersion').mockReturnValue([]);
  vi.spyOn(reports, 'readLastReport').mockImplementation(({ id }) =>
    id === last?.lab ? last : undefined,
  );
  vi.spyOn(reports, 'readNewestReport').mockImplementation(() => last);
  vi.spyOn(reports, 'findCurrentLab').mockImplementation((labs) =>
    labs.find(({ id }) => id === last?.lab),
  );
}

/**
 * Extracts the suggested step from output such as "Next: step B1", "B1 (call IDs) was complete" or
 * "A5 ✓  B1 name calls ← you are here".
 */
const readStep = (lines: readonly string[]): string | undefined =>
  /\b([A-E]\d) (?!✓|old)/.exec(lines.join())?.[1];

/** Returns the last run's closing lines and editor result, and the saved progress. */
async function gradeInOrder(grades: readonly Graded[]) {
  keepInMemory();
  let said: string[] = [];
  let page: PageResult | undefined;
  for (const [name, findings = {}, code] of grades) {
    const target = parseTarget(name, []);
    const [suite, kit] = await Promise.all([readSuite(target.lab), loadKit(target.lab.id)]);
    const result = createGrade(target, suite, findings);
    const stamp = code ? '0123456789abcdef' : hashLabCode(target.lab);
    const report = { ...reports.createReport(result), failures: listFailedSteps(result, kit) };
    const request = readGradeRequest(
      { target, settings: {}, hasDefaultTests: true },
      {},
      { entry: undefined, remarks: [] },
    );
    const failures = listFailures(result, kit).map(({ row }) => row);
    const facts = { suite, codeHash: stamp, hasDefaultSeeds: true, failures };
    const kept = trySavingGrade(report, result, request, facts, undefined);
    said = nextStepLines(
      { result, isOwnCode: true, asked: 0, typeErrors: [], fixed: [], ...kept },
      style,
    );
    const context = { kit, suite, asked: 0, target, isSkeleton: false };
    const runs = {
      faults: new Map(suite.map(({ id }) => [toFaultKey(id), {}])),
      passingRuns: new Map(),
    };
    page = createPageResult(
      result,
      { ...context, ...runs },
      { files: {}, codeHash: stamp, history: page?.history },
    );
  }
  const progress = readProgress();
  const taken = progress.labs.filter(({ isTaken }) => isTaken);
  const summary = progressLines(taken, progress.current?.lab, style).join(' ');
  return { said, page, progress, summary };
}

async function askAllPlaces(grades: readonly Graded[]): Promise<Record<string, unknown>> {
  const { said, page, progress, summary } = await gradeInOrder(grades);
  const { text } = (await renderFrontPage(progress, [], undefined)).content;
  const stored = readHistory({ get: () => JSON.stringify(page?.history) }, { id: '' });
  const topic = findTopic(undefined);
  return {
    grade: readStep(said),
    hint: 'step' in topic ? topic.step : undefined,
    progress: /Next: step (\w\d)/.exec(summary)?.[1],
    site: /Continue with Lab \d, step (\w\d)/.exec(text)?.[1],
    editor: page?.next?.id,
    siteAfterEditor:
      page &&
      computeHistoryStatus(page.grade.lab, toLabHistory(stored), hashLabCode(page.grade.lab)).next
        ?.id,
  };
}

const TODO = { C: 'not-started', D: 'not-started', E: 'not-started' } as const;
const ONLY_C = { A: 'skeleton', B: 'skeleton' } as const;

test.each<[state: string, next: string, ...grades: Graded[]]>([
  ['nothing is implemented', 'A1', ['lab1', { A: 'not-started', B: 'not-started', ...TODO }]],
  ['a step has passed', 'A2', ['lab1a1']],
  ['a step fails', 'A3', ['lab1a', { A3: 'fail', A4: 'fail' }]],
  ['a step misses a witness', 'A2', ['lab1a1'], ['lab1a2', { A2: 'vacuous' }]],
  ['a part is complete', 'B1', ['lab1a']],
  ['the next part has a todo', 'C1', ['lab1', TODO]],
  ['earlier steps were never graded', 'B3', ['lab1b2']],
  ['only the earlier steps are left', 'A1', ['lab1b'], ['lab1c'], ['lab1d']],
  ['a step has just regressed', 'A2', ['lab1a'], ['lab1', { A2: 'fail', B: 'fail', ...TODO }]],
  ['a step regressed earlier', 'A2', ['lab1a'], ['lab1a', { A2: 'fail' }], ['lab1b1']],
  ['the code was removed', 'A1', ['lab1a'], ['lab1a', { A: 'not-started' }]],
  ['earlier passes are outdated', 'B2', ['lab1a', {}, 'earlier code'], ['lab1b1']],
  [
    'a challenge fails while required parts remain',
    'D1',
    ['lab1', { D: 'not-started', E: 'fail' }],
  ],
  ['only a challenge is graded', 'E1', ['lab1a'], ['lab1e', { E: 'fail' }]],
  ['a step of a challenge has passed', 'E2', ['lab1a'], ['lab1e1']],
  ['only part C is edited', 'C1', ['lab7', { ...ONLY_C, C: 'not-started' }]],
  [
    'a failure follows an unclaimed step',
    'C5',
    ['lab7', { ...ONLY_C, C4: 'unclaimed', C5: 'fail' }],
  ],
  ['only unclaimed steps remain', 'C4', ['lab7c', { C4: 'unclaimed', C6: 'unclaimed' }]],
  ['another part fails', 'A1', ['lab7a1', { A1: 'fail' }], ['lab7c']],
  ['two parts are started', 'C2', ['lab7a1'], ['lab7c1']],
])('if %s, the next step is %s everywhere', async (_, next, ...grades) => {
  const answers = await askAllPlaces(grades);
  expect(answers).toEqual(Object.fromEntries(Object.keys(answers).map((place) => [place, next])));
});

test('if a lab is complete without its challenge, another lab follows', async () => {
  const answers = await askAllPlaces([['lab1', { E: 'fail' }]]);
  expect(answers).toEqual({ hint: 'A1', progress: 'A1', site: 'A1' });
});

test('if every started part of Lab 7 is complete, progress offers the other ways in', async () => {
  const grades: Graded[] = [['lab7', ONLY_C]];
  expect(await askAllPlaces(grades)).toEqual({ hint: 'A1', site: 'A1' });
  expect((await gradeInOrder(grades)).summary).toMatch(/started is complete.*lab1.*lab3.*lab6/);
});

const FAILED_A2: Graded = ['lab1a', { A2: 'fail' }, 'earlier code'];
const LATER_PARTS: Graded[] = [['lab1b'], ['lab1c'], ['lab1d']];

test.each<[state: string, isSuggested: boolean, ...grades: Graded[]]>([
  ['failed before later steps passed', true, FAILED_A2, ...LATER_PARTS],
  ['regressed before a later step passed', true, ['lab1a'], FAILED_A2, ['lab1b1']],
  ['has just failed', false, ['lab1a', { A2: 'fail' }]],
  ['is simply next', false, ['lab1a1']],
  ['is unwritten', false, ['lab1a', { A: 'not-started' }], ...LATER_PARTS],
  ['is in a different independent part', false, ['lab7a1', { A1: 'fail' }], ['lab7c']],
])('if a step %s, regrading is suggested: %s', async (_, isSuggested, ...grades) => {
  const { said, summary } = await gradeInOrder(grades);
  const command = /may only need regrading: (.*)/.exec(said.join('\n'))?.[1];
  expect(command).toBe(isSuggested ? 'npm run grade lab1a2' : undefined);
  expect(summary.includes('may only need regrading')).toBe(isSuggested);
});

const gradeSteps = (part: string, count: number, code?: Graded[2]): Graded[] =>
  Array.from({ length: count }, (_, index) => [`${part}${index + 1}`, {}, code]);

/** Returns what `grade`, the editor, `progress` and `hint` say. */
async function listAdvice(...grades: Graded[]): Promise<string[]> {
  const { said, page, summary } = await gradeInOrder(grades);
  const report = page.lines.flat().map(({ text }) => text);
  return [said, report, [summary], findTopic(undefined).opening].map((lines) => lines.join(' '));
}

test.each([
  ['lab1a', 5],
  ['lab1e', 3],
  ['lab7c', 7],
])('after the last step of %s, the next command grades the part', async (part, count) => {
  for (const advice of await listAdvice(...gradeSteps(part, count - 1, 'earlier code'), [
    part + count,
  ])) {
    expect(advice).toMatch(new RegExp(`To grade it: npm run grade ${part}\\b`));
    expect(advice).not.toMatch(/is complete|[A-E] ✓/);
  }
});

test('a part ends at once if the same code has passed each of its steps', async () => {
  const [grade, editor, ...others] = await listAdvice(...gradeSteps('lab1a', 5));
  for (const advice of [grade, editor])
    expect(advice).toMatch(/Part A is complete.*question 1\.1.*Next: step B1/);
  for (const advice of others) expect(advice).toContain('npm run grade lab1b1');
});

test("starting on the next part doesn't send the student back", async () => {
  const [, , ...others] = await listAdvice(['lab1a', {}, 'earlier code']);
  for (const advice of others) expect(advice).toContain('npm run grade lab1b1');
});

test.each([
  ['is out of date after an edit', 'earlier code', false],
  ['counts until the next edit', undefined, true],
])('a failure %s', async (_, code, isReported) => {
  const advice = await listAdvice(['lab1a'], ['lab1a2', { A2: 'fail' }, code], ['lab1a1']);
  for (const text of advice.slice(0, 3))
    expect(/failed|broken|✗/.test(text), text).toBe(isReported);
  for (const text of advice) expect(text).toContain('npm run grade lab1a2');
});

test.each([
  ['still fails', undefined],
  ['failed when it was last graded', 'earlier code'],
])('passing the next step says that a skipped step %s', async (words, code) => {
  const [grade, editor] = await listAdvice(['lab1a2', { A2: 'fail' }, code], ['lab1a3']);
  for (const advice of [grade, editor])
    expect(advice).toMatch(new RegExp(`Step A2 .* ${words}\\..*grade lab1a2.*A4`));
});

test("a step that only has a todo isn't said to fail", async () => {
  const [grade] = await listAdvice(['lab1a2', { A2: 'not-started' }], ['lab1a3']);
  expect(grade).not.toContain('A2');
});

test("passing a part's last step leads to its check, even after a skipped step", async () => {
  const skipping: Graded[] = [['lab1a4', { A4: 'fail' }], ['lab1a5']];
  for (const advice of await listAdvice(...gradeSteps('lab1a', 3), ...skipping))
    expect(advice).toMatch(/To grade it: npm run grade lab1a\b/);
  for (const advice of await listAdvice(...skipping, ['lab1a', { A4: 'fail' }]))
    expect(advice).not.toContain('check all of part');
});

test('grading an untouched elective makes it current, unless another lab is started', async () => {
  const tryLab6: Graded = ['lab6a1', { A: 'skeleton' }];
  expect((await gradeInOrder([tryLab6])).summary).toContain('npm run grade lab6a1');
  expect((await gradeInOrder([['lab3a1'], tryLab6])).summary).not.toContain('Lab 6');
});

test.each<[state: string, expected: Record<string, string>, ...grades: Graded[]]>([
  ['has failed', { A2: 'failing', A3: 'incomplete' }, ['lab1a2', { A2: 'fail' }]],
  ['failed before another grade', { A2: 'failing' }, ['lab1a2', { A2: 'fail' }], ['lab1a1']],
  ['failed before an edit', { A2: 'attempted' }, FAILED_A2],
  ['has been fixed', { A2: 'complete' }, ['lab1a2', { A2: 'fail' }], ['lab1a2']],
  [
    'has a todo again',
    { A2: 'incomplete' },
    ['lab1a2', { A2: 'fail' }],
    ['lab1a2', { A2: 'not-started' }],
  ],
  ['has regressed', { A2: 'broken' }, ['lab1a'], ['lab1a2', { A2: 'fail' }]],
  [
    'passed with older code',
    { A1: 'outdated', A2: 'complete' },
    ['lab1a1', {}, 'earlier code'],
    ['lab1a2'],
  ],
])(
  'if a step %s, the terminal and the editor give it the same state',
  async (_, expected, ...grades) => {
    const { page, progress } = await gradeInOrder(grades);
    const { lab } = page.grade;
    const inEditor = computeHistoryStatus(lab, toLabHistory(page.history), hashLabCode(lab));
    const [terminal, editor] = [progress.labs[0].status, inEditor].map(({ steps }) =>
      Object.fromEntries(steps.map(({ id, state }) => [id, state])),
    );
    expect(terminal).toMatchObject(expected);
    expect(editor).toEqual(terminal);
  },
);

test("the front page has a failing step's report, and its command", async () => {
  const { progress } = await gradeInOrder([['lab1a2', { A2: 'fail' }]]);
  const [fold, ...others] = await renderFailureFolds(progress.labs[0]);
  expect(fold.text).toMatch(/Step A2 failed[^]*What happened\.[^]*npm run grade lab1a2/);
  expect(others).toEqual([]);
});

const renderCards = async (progress): Promise<string> =>
  (await renderLabCards(progress, readCourse().map(addEditor)))[0].text;

test('on the front page, a failed step links to its report, and none to the editor', async () => {
  const failed = { A2: 'fail', A3: 'fail', A4: 'fail', A5: 'fail' } as const;
  const card = await renderCards((await gradeInOrder([['lab1a', failed]])).progress);
  const findHref = (step: string) =>
    new RegExp(`href="([^"]*)"[^>]*data-step="${step}"`).exec(card)[1];
  for (const step of Object.keys(failed))
    expect(card).toMatch(
      new RegExp(`Step ${step} failed</summary>\\s*<div id="${findHref(step).slice(1)}"`),
    );
  expect(findHref('A1')).toBe('lab1.html#step-a1-match');
});

test("the front page shows a grade that didn't build, unless it is for publishing", async () => {
  const [{ lab }] = createEmptyProgress().labs;
  keepInMemory();
  reports.saveReport(reports.createErrorReport(lab, 100, 'client.ts:3: Unexpected "<"'), false);
  vi.spyOn(reports, 'findActiveTime').mockReturnValue(1);
  expect(await renderCards(readProgress())).toMatch(/lab started[^]*grade failed[^]*client\.ts:3/);
  expect(await renderCards(createEmptyProgress())).not.toContain('client.ts:3');
});
