import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { FinishedGrade } from '../../../formats/text/finished-grade.ts';
import { gradeReportLines } from '../../../formats/text/grade-report.ts';
import { nextStepLines } from '../../../formats/text/next-step.ts';
import { partLines } from '../../../formats/text/score-lines.ts';
import { findNextLab, labLine, totalLines } from '../../../formats/text/overview.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { labFolder } from '../../../course/paths.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import type { PartScore, GradedScenario, Verdict } from '../../../engine/parent/score/score.ts';
import { LABS, type Part } from '../../../labs/index.ts';

const style = createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' });

/** A Lab 1 result with one verdict per part. Each scenario is worth one point. */
function gradeWith(verdicts: readonly Verdict[], completed = ''): FinishedGrade {
  const lab = findLab('lab1');
  const parts = lab.parts.map((part, i) => {
    const verdict = verdicts[i] ?? 'not-started';
    const step = part.steps[0]?.id ?? '';
    const place = { file: `labs/${lab.folder}/${part.files[0]}`, line: 9, column: 1, name: 'f' };
    const failure = { step, places: [place] };
    const rows = part.scenarios.map((id) => ({
      id,
      part: part.id,
      steps: verdict === 'pass' ? part.steps.map((one) => one.id) : [step],
      title: 'a client does what it should.',
      seeds: { asked: 1, run: 1 },
      verdict,
      ...(verdict === 'not-started' && { failure }),
    })) as unknown as GradedScenario[];
    return { part, rows, of: rows.length, score: verdict === 'pass' ? rows.length : 0 };
  });
  return {
    result: { lab, parts, rows: parts.flatMap(({ rows }) => rows) },
    isOwnCode: true,
    asked: 0,
    typeErrors: [],
    fileErrors: [],
    fixed: [],
    completed: lab.parts.filter(({ id }) => completed.includes(id)),
  };
}

test('the report for an unstarted lab is one paragraph', async () => {
  const lines = gradeReportLines(
    { ...gradeWith([]), isSkeleton: true },
    await loadKit('lab1'),
    style,
    false,
  );
  expect(lines).toEqual([
    '',
    'Not started. Next: step A1 (match).',
    'Open labs/lab1-rpc/client.ts and fill in f, at line 9.',
    'The assignment: labs/lab1-rpc/README.md, "Part A"',
  ]);
});

test('a started lab lists its todos instead of saying "not started"', async () => {
  const grade = gradeWith([]);
  const todos = ['first', 'second'].map((name, i) => ({ file: 'a.ts', line: 9 - i, name }));
  const failure = { step: 'A1', places: todos.toReversed(), todos };
  const rows = grade.result.rows.map((row) => ({ ...row, failure })) as unknown as GradedScenario[];
  const begun = { ...grade, result: { ...grade.result, rows } };
  const kit = await loadKit('lab1');
  expect(gradeReportLines(begun, kit, style, false).slice(1, -1)).toEqual([
    'Not finished: your program reached a todo.',
    'Next: step A1 (match).',
    'Open a.ts and fill in first, at line 9.',
    'Then fill in second, at a.ts:8.',
  ]);
  const others = [...gradeReportLines(begun, kit, style, true), labLine(begun, style)];
  expect(others.join()).not.toMatch(/started/);
});

test.each([undefined, { step: 'nonsense', places: [] }])(
  "a failure that is hidden or has no step points to the scenario's step",
  (failure) => {
    const grade = gradeWith([]);
    const rows = grade.result.rows.map((row) => ({ ...row, failure })) as GradedScenario[];
    const [first] = nextStepLines({ ...grade, result: { ...grade.result, rows } }, style);
    expect(first).toBe('Next: step A1 (match).');
  },
);

test('a part that is complete for the first time says what comes next', () => {
  expect(nextStepLines(gradeWith(['pass', 'fail'], 'A'), style)).toEqual([
    'Part A is complete.',
    'Do you know why it works? Try question 1.1: notes/questions.md#lab-1',
    'Next: step B1 (call IDs).',
    'Open labs/lab1-rpc/server.ts.',
    'The assignment: labs/lab1-rpc/README.md, "Part B"',
  ]);
  expect(nextStepLines(gradeWith(['pass', 'fail']), style)).toEqual([
    'A1 ✓  A2 ✓  A3 ✓  A4 ✓  A5 ✓  B1 call IDs ← you are here',
  ]);
});

test("a student isn't told to write the step whose failure the report explains", () => {
  const grade = { ...gradeWith(['pass', 'fail'], 'A'), explainedStep: 'B1' };
  expect(nextStepLines(grade, style).slice(2)).toEqual([
    'A1 ✓  A2 ✓  A3 ✓  A4 ✓  A5 ✓  B1 call IDs ← you are here',
  ]);
});

test.each([
  ['lab1', 'B', 'Do you know why it works? Try questions 1.2 and 1.3: notes/questions.md#lab-1'],
  ['lab5', 'B', 'Do you know why it works? Try questions 5.2 to 5.4: notes/questions.md#lab-5'],
  ['lab7', 'A', 'Try its idea in the game: break-it.html#level=back-in-time (npm run notes)'],
  ['lab6', 'A', undefined],
  ['lab3', 'E', undefined],
])('after part %s %s, the report points only to what exists', (id, letter, line) => {
  const grade = gradeWith([]);
  const lab = findLab(id);
  const completed = lab.parts.filter((part) => part.id === letter);
  const lines = nextStepLines({ ...grade, result: { lab, parts: [], rows: [] }, completed }, style);
  expect([lines[0], lines[1]]).toEqual([`Part ${letter} is complete.`, line]);
});

test('no part is called complete while an earlier one fails', () => {
  const say = (...grade: Parameters<typeof gradeWith>) => nextStepLines(gradeWith(...grade), style);
  expect(say(['pass', 'fail', 'pass'], 'AC')[0]).toMatch(/^Part A is complete/);
  expect(say(['fail', 'pass'], 'B')).toEqual(['A1 match ← you are here']);
});

test('scenarios of later parts are listed only in verbose mode', () => {
  const { parts } = gradeWith(['pass', 'fail', 'fail']).result;
  const [, partB] = parts;
  const countLines = (isVerbose: boolean): number =>
    partLines({ parts }, { ...style, width: 100 }, isVerbose).length;
  const listed = partLines({ parts }, style, false)
    .join(' ')
    .match(/\b1[a-z]-[\w-]+/g);
  expect(listed).toEqual(partB?.rows.map(({ id }) => id));
  expect(countLines(false)).toBeLessThan(parts.length + (partB?.rows.length ?? 0));
  expect(partLines({ parts }, style, false)).toContainEqual(
    expect.stringMatching(`^· Part C .* still to do`),
  );
  expect(countLines(true)).toBe(parts.length + parts.flatMap(({ rows }) => rows).length);
});

test('a score says what it covers, and whether results were cached', async () => {
  const kit = await loadKit('lab1');
  const whole = gradeWith(['pass']);
  const { lab } = whole.result;
  const parts = whole.result.parts.slice(0, 1);
  const result = { lab, parts, rows: parts.flatMap(({ rows }) => rows) };
  const show = (changes: Partial<FinishedGrade>): string =>
    gradeReportLines({ ...whole, result, ...changes }, kit, style, false).join('\n');
  const target = { lab, part: lab.parts[0] as Part };
  expect(show({ scope: { target: { lab } } })).toMatch(/\n\nRPC: \d+\/\d+$/);
  expect(show({ scope: { target, seeds: 200 } })).toMatch(/part A only, 200 seeds.\nRPC: \S+$/);
  expect(show({ scope: { target: { ...target, step: 'A1' } } })).toMatch(
    /✓ Step A1 {2}match .*\nGraded: step A1 only.\n/s,
  );
  expect(show({ scope: { target, only: '1a-swarm', seed: 3 } })).toMatch(
    /\nGraded: 1a-swarm only, seed 3.\n/,
  );
  expect(show({ result: { ...result, hasCachedResults: true } })).toMatch(/--fresh.*\nRPC: /);
});

test('a part with a single scenario still gets a summary line', () => {
  const [{ part, rows }] = gradeWith(['pass']).result.parts as [PartScore];
  const one = { part, rows: rows.slice(0, 1), score: 1, of: 1 };
  expect(partLines({ parts: [one] }, style, false)).toHaveLength(1);
  const small = { ...one, part: { ...part, scenarios: part.scenarios.slice(0, 1) } };
  expect(partLines({ parts: [small] }, style, false)[0]).toMatch(/^✓ Part A .* 1 of 1 scenario /);
});

test("a failing challenge isn't shown as required work", () => {
  const { parts } = gradeWith(['pass', 'pass', 'pass', 'pass', 'fail']).result;
  expect(partLines({ parts }, style, false)).toContainEqual(
    expect.stringMatching(`^· Part E .* 0 of ${parts[4]?.rows.length} scenarios`),
  );
});

test('a regression sends the student back to the broken step only', () => {
  const steps = findLab('lab1').parts.flatMap((part) => part.steps.map(({ id }) => id));
  const record = new Map(steps.filter((id) => id < 'C').map((id) => [id, 'complete'] as const));
  const finished = { ...gradeWith(['pass', 'fail', 'fail']), record };
  const [line, ...others] = nextStepLines({ ...finished, everPassedSteps: ['B1'] }, style);
  expect(line).toMatch(/^B1 \(.*\) passed earlier, but fails now\.$/);
  expect(others).toEqual([]);
  // A worked answer completes its steps without grading them.
  expect(nextStepLines(finished, style)[0]).toMatch(/^B1 \(.*\) was done earlier, but fails now/);
});

test("a previously broken step isn't called broken unless it was regraded", () => {
  const grade = gradeWith(['pass', 'pass']);
  const { lab, rows } = grade.result;
  const result = { ...grade.result, rows: rows.filter(({ part }) => part === 'B') };
  const steps = lab.parts.flatMap((part) => part.steps.map(({ id }) => id));
  const record = new Map(steps.map((id) => [id, id === 'C1' ? 'broken' : 'complete'] as const));
  expect(nextStepLines({ ...grade, result, record }, style)).toEqual([
    expect.stringMatching(/^C1 \(.*\) failed when it was last graded\.$/),
    'To grade it: npm run grade lab1c1',
  ]);
});

test("a failing challenge doesn't hide the next required step", () => {
  const grade = gradeWith(['pass', 'pass', 'pass', 'not-started', 'fail']);
  expect(nextStepLines(grade, style)[0]).toBe('Next: step D1 (intents before requests).');
});

test('a lab that is complete says what comes next', () => {
  const grade = { ...gradeWith(['pass', 'pass', 'pass', 'pass']), nextLab: findLab('lab2') };
  expect(nextStepLines(grade, style)).toEqual([
    'Lab 1 is complete. Read "When you are done" in labs/lab1-rpc/README.md.',
    'There is a challenge left, part E: a network attacker.',
    'Grade it alone: npm run grade lab1e',
    'The next lab is MapReduce: labs/lab2-mapreduce/README.md',
  ]);
});

test('a grade that completes two parts and the lab points to the last questions', () => {
  const grade = gradeWith(['pass', 'pass', 'pass', 'pass'], 'CD');
  expect(nextStepLines(grade, style).slice(0, 3)).toEqual([
    'Part D is complete.',
    'Do you know why it works? Try question 1.6: notes/questions.md#lab-1',
    'Lab 1 is complete. Read "When you are done" in labs/lab1-rpc/README.md.',
  ]);
});

/**
 * Builds a result in which part `id` passes for the first time. `isComplete` selects the steps that
 * were already complete.
 */
function gradePartAfter(id: string, isComplete: (step: string) => boolean): FinishedGrade {
  const grade = gradeWith(['pass', 'pass', 'pass', 'pass'], id);
  const parts = grade.result.parts.filter(({ part }) => part.id === id);
  const steps = grade.result.lab.parts.flatMap((part) => part.steps.map((step) => step.id));
  const record = new Map(steps.filter(isComplete).map((step) => [step, 'complete'] as const));
  const rows = parts.flatMap((one) => one.rows);
  return { ...grade, record, result: { ...grade.result, parts, rows } };
}

test('the next step is never a completed step or a challenge', () => {
  const nextAfter = (part: string, before: string): string | undefined =>
    nextStepLines(
      gradePartAfter(part, (step) => step < before),
      style,
    ).find((line) => /^(Next|Lab)/.test(line));
  expect(nextAfter('B', 'D2')).toMatch(/^Next: step D2 /);
  expect(nextAfter('D', 'E')).toMatch(/^Lab 1 is complete\./);
});

test('a lab is not complete while a step has passed only with earlier code', () => {
  const grade = gradePartAfter('D', (step) => step < 'E');
  expect(nextStepLines({ ...grade, outdatedSteps: ['C2'] }, style).slice(2)).toEqual([
    "Every required step is written, but some haven't been graded since your last edit.",
    'To finish the lab: npm run grade lab1',
  ]);
});

test("a run with fewer than the default seeds can't complete a lab", () => {
  const grade = { ...gradeWith(['pass', 'pass', 'pass', 'pass']), hasTooFewSeeds: true };
  const lines = [
    'These scenarios have passed, but with fewer than the default seeds.',
    'To finish the lab: npm run grade lab1',
  ];
  expect(nextStepLines(grade, style)).toEqual(lines);
  expect(totalLines([grade], undefined, style).slice(-2)).toEqual(lines);
});

test('the assignment sections that reports refer to exist', () => {
  for (const lab of LABS) {
    const text = fs.readFileSync(path.join(labFolder(lab), 'README.md'), 'utf8');
    for (const { id } of lab.parts) expect(text).toContain(`\n## Part ${id}: `);
    expect(text).toContain('\n## When you are done\n');
  }
});

test('when grading all labs, a started lab is suggested first', () => {
  const grades = [{ ...gradeWith([]), isSkeleton: true }, gradeWith(['pass', 'fail'])];
  expect(grades.map((one) => labLine(one, style))).toEqual([
    'Lab 1  RPC                   0/31   not started',
    'Lab 1  RPC                   8/31   A ✓  B 0/8  C ·  D ·  E ·',
  ]);
  const next = findNextLab(grades, undefined);
  expect(next).toBe(grades[1]);
  expect(totalLines(grades, next, style)).toEqual([
    'Total                        8/62',
    '',
    'Next: npm run grade lab1b shows what fails in part B of RPC.',
  ]);
});

test('among started labs, the most recently graded one is suggested', () => {
  const [lab1, lab2] = ['lab1', 'lab2'].map((id) => {
    const { result, ...grade } = gradeWith(['fail']);
    return { ...grade, result: { ...result, lab: findLab(id) } };
  });
  if (!lab1 || !lab2) throw new Error('there are two');
  expect(findNextLab([lab1, lab2], lab2.result.lab)).toBe(lab2);
  expect(findNextLab([lab1, lab2], undefined)).toBe(lab1);
});

test("if no open lab is started, a skipped one isn't suggested first", () => {
  const [lab1, lab4] = ['lab1', 'lab4'].map((id) => {
    const { result, ...grade } = gradeWith(['not-started']);
    return { ...grade, isSkeleton: true, result: { ...result, lab: findLab(id) } };
  });
  expect(findNextLab([lab1, lab4], findLab('lab3'))).toBe(lab4);
  expect(findNextLab([lab1, lab4], undefined)).toBe(lab1);
});

test("the step list doesn't check off outdated passes", () => {
  const whole = gradeWith(['pass', 'fail']);
  const rows = whole.result.rows.map((row) => ({ ...row, steps: row.steps.slice(0, 1) }));
  const grade = { ...whole, result: { ...whole.result, rows } };
  const record = new Map(['A1', 'A2', 'A3', 'A4', 'A5'].map((id) => [id, 'complete' as const]));
  expect(nextStepLines({ ...grade, record, outdatedSteps: ['A2', 'A4'] }, style)).toEqual([
    'A1 ✓  A2 old  A3 ✓  A4 old  A5 ✓  B1 call IDs ← you are here',
  ]);
});

test('a part that passed on your own earlier labs offers the reference too', () => {
  const lab = findLab('lab4');
  const [part] = lab.parts;
  const steps = part.steps.map(({ id }) => id);
  const isOffered = (result: object, row: object = {}): boolean => {
    const rows = [{ id: '', part: 'A', steps, verdict: 'pass', ...row }];
    const finished = { result: { lab, rows, parts: [], ...result }, cards: {}, completed: [part] };
    return nextStepLines(finished, style).join().includes('lab4a -- --base solution');
  };
  expect(isOffered({})).toBe(true);
  expect(isOffered({ base: 'solution' })).toBe(false);
  expect(isOffered({ substitutions: ['Lab 3 is not written yet.'] })).toBe(false);
  expect(isOffered({}, { base: 'solution' })).toBe(false);
});
