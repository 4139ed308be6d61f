import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { StepTopic } from '../../../cli/commands/hint/hint-topic.ts';
import { readKnownMistakes } from '../../../practice/puzzles/known-mistakes.ts';
import { listHints } from '../../../cli/commands/hint/hints.ts';
import { listFailedSteps } from '../../../formats/text/failures.ts';
import { createStyle, wrapText } from '../../../formats/text/terminal-style.ts';
import { readStepHints } from '../../../cli/commands/hint/step-hints.ts';
import type { Grade } from '../../../engine/parent/grade.ts';
import { createReport } from '../../../practice/saved/grade-reports.ts';
import { findFirstViolation } from '../../../practice/saved/latest-violation.ts';
import { labFolder } from '../../../course/paths.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { LABS } from '../../../labs/index.ts';

test.each(LABS)('the assignment of $id has hints for each step', (lab) => {
  const readme = fs.readFileSync(path.join(labFolder(lab), 'README.md'), 'utf8');
  for (const { id } of lab.parts.flatMap(({ steps }) => steps)) {
    const hints = readStepHints(readme, id);
    expect(hints[0]?.paragraphs[0], id).toContain('?');
    expect(
      hints.map(({ title }) => title),
      id,
    ).toContain('Where in the code');
    // Of a screen's 30 rows, 6 go to the title, the preface, a blank line and the last offer.
    for (const { paragraphs } of hints) {
      const rows = paragraphs.flatMap((one) => wrapText(one, 100, '  '));
      expect(rows.length, id).toBeLessThanOrEqual(24);
    }
    const text = hints.flatMap(({ title, paragraphs }) => [title, ...paragraphs]).join('\n');
    expect(text, id).not.toMatch(/<\/?(b|em|summary|details)>|\]\(|\*\*|\n\n/);
  }
});

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
const lab1 = findLab('lab1');
const step = { opening: [], lab: lab1, step: 'A1' };
const OF_STEP = ['A question', 'See it in a run', 'Where in the code'];

/** Lists the hints for a report with one failed scenario. */
function listFailureHints(scenario: string, failure: { rule?: string; text?: string }) {
  const verdict = failure.rule === undefined ? 'vacuous' : 'fail';
  const rows = [{ id: scenario, steps: ['A1'], verdict, failure }];
  return listHints({ ...step, scenario, verdict, failure, rows } as unknown as StepTopic, style);
}

test("the student's code comes first, and the step's hints last", async () => {
  const known = (await readKnownMistakes(lab1)).find(({ rule }) => rule === 'own-reply');
  const hints = await listFailureHints(known?.killers[0] ?? '', { rule: 'own-reply' });
  // There is only one hint about the code, because the second hint needs a saved failure.
  const first = ['The code that ran'];
  const titles = hints.map(({ title }) => title);
  expect(titles).toEqual([...first, 'Programs that failed like this one', ...OF_STEP]);
  for (const { paragraphs } of hints.slice(-OF_STEP.length))
    expect(paragraphs[0]).toContain('the reference solution, not your failure');
  const elsewhere = await listFailureHints('1a-unknown', { rule: 'own-reply' });
  expect(elsewhere.map(({ title }) => title)).toEqual([...first, ...OF_STEP]);
});

test('without a broken rule, there is no hint about the code', async () => {
  const vacuous = await listFailureHints('1a-unknown', { text: 'Nothing happened.' });
  expect(vacuous.map(({ title }) => title)).toEqual(['What happened']);
  const unwritten = await listHints(step, style);
  expect(unwritten.map(({ title }) => title)).toEqual(OF_STEP);
  expect(unwritten[0]?.paragraphs[0]).toMatch(/^This hint describes the reference solution\. /);
});

test.each([
  ['pass', []],
  ['vacuous', OF_STEP],
])(
  "an unjudged scenario's hints, if its step's other scenario has the verdict %s",
  async (other, rest) => {
    const row = {
      id: '1a-unknown',
      steps: ['A1'],
      verdict: 'vacuous',
      failure: { text: 'Nothing.' },
    };
    const rows = [row, { id: '1a-other', steps: ['A1'], verdict: other }];
    const hints = await listHints({ ...step, ...row, scenario: row.id, rows }, style);
    expect(hints.map(({ title }) => title)).toEqual(['What happened', ...rest]);
  },
);

test('hints are about the rule and the step that the report shows first', async () => {
  const failed = (id: string, steps: readonly string[], rule: string) => {
    const violation = { rule, node: 'n1', at: 0, text: '', proof: [] };
    const trace = { run: { violation }, tail: [], eventCount: 1 };
    const seeds = { asked: 10, ran: 1, passed: 0 };
    const failure = { places: [], violation, trace };
    return { id, part: 'A', steps, verdict: 'fail', seeds, failure };
  };
  const rows = [
    failed('4a-later', ['B1'], 'exactly-once'),
    failed('4a-first', ['A2', 'A3'], 'refusal-is-final'),
  ];
  const passed = { ...failed('4a-passed', ['A2'], ''), verdict: 'pass', failure: undefined };
  const lab = findLab('lab4');
  const grade = { lab, rows: [...rows, passed], parts: [] } as unknown as Grade;
  const failures = listFailedSteps(grade, await loadKit('lab4'));
  const report = { ...createReport(grade), failures };
  const first = { scenario: '4a-first', rule: 'refusal-is-final', step: 'A3' };
  expect(findFirstViolation(report)).toEqual(first);
  expect(findFirstViolation(report, '4a-later')?.step).toBe('B1');
});

test("the violated rule's step comes first, unless it has just passed", async () => {
  const listQuestions = async (rule: string, rows: readonly object[] = []) => {
    const topic = { opening: [], lab: findLab('lab3'), step: 'B3', failure: { rule }, rows };
    const hints = await listHints(topic as unknown as StepTopic, style);
    return hints.filter(({ title }) => title === 'A question').map((hint) => hint.step);
  };
  expect(await listQuestions('next-index-backs-off')).toEqual(['B2', 'B3']);
  const passed = [{ steps: ['B2'], verdict: 'pass' }];
  expect(await listQuestions('next-index-backs-off', passed)).toEqual(['B3', 'B2']);
  expect(await listQuestions('no-throw')).toEqual(['B3']);
});

test("a hint gives a note's path", async () => {
  const [question] = await listHints({ ...step, lab: findLab('lab3'), step: 'B1' }, style);
  expect(question?.paragraphs.at(-1)).toContain('Read notes/12-raft-log.md#consistency-check');
});

test("a failure after a todo waits, unless it's an exception or its step is written", async () => {
  const kit = await loadKit('lab3');
  const createRow = (id: string, verdict: string, failure?: object) => ({
    id,
    part: 'A',
    steps: [id],
    verdict,
    seeds: { asked: 1 },
    failure,
  });
  const listSteps = (rule: string, ...others: object[]): string[] => {
    const todo = createRow('A1', 'not-started', { step: 'A1' });
    const rows = [todo, createRow('A2', 'fail', { violation: { rule } }), ...others];
    const grade = { lab: findLab('lab3'), rows, parts: [] } as unknown as Grade;
    return listFailedSteps(grade, kit).map(({ scenario }) => scenario);
  };
  expect(listSteps('elects-a-leader')).toEqual([]);
  expect(listSteps('no-throw')).toEqual(['A2']);
  expect(listSteps('elects-a-leader', createRow('A2', 'pass'))).toEqual(['A2']);
});

test('a hint with one level ends where it is closed', () => {
  const readme = '<details><summary><b>A1</b> Why?</summary>\n\nBecause.\n\n</details>\n\n## Next';
  expect(readStepHints(readme, 'A1')).toEqual([
    { title: 'A question', paragraphs: ['Why?', 'Because.'] },
  ]);
});
