import { expect, test } from 'vitest';
import { parseTimes } from '../../../tools/bench/grades/course-copy.ts';
import { readArgs } from '../../../cli/args/args.ts';
import { findReportTopic } from '../../../cli/commands/hint/hint-topic.ts';
import { listStepsToRecord } from '../../../practice/progress/record-grade.ts';
import { quoteDashes } from '../../../formats/text/terminal-style.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import type { GradeReport } from '../../../practice/saved/grade-reports.ts';
import { countLatestPoints, type LatestResult } from '../../../practice/progress/lab-history.ts';
import type { GradedScenario } from '../../../engine/parent/score/score.ts';
import type { SuiteEntry } from '../../../engine/parent/scenarios/suite.ts';
import type { Part } from '../../../labs/index.ts';

const lab = findLab('lab1');
const part = { ...lab.parts[0], points: 10, scenarios: ['x', 'y'] } as Part;
const toRecord = (verdicts: Readonly<Record<string, string>>): Map<string, LatestResult> =>
  new Map(
    Object.entries(verdicts).map(([id, verdict]) => [
      id,
      { id, verdict, points: 5, score: verdict === 'pass' ? 5 : 0 },
    ]),
  );

test.each([
  [{ x: 'pass', y: 'fail' }, 10, 5],
  [{ x: 'pass', y: 'pass' }, 5, 10],
  [{ x: 'pass' }, 0, 5],
  [{ x: 'pass' }, 10, 10],
  [{ x: 'fail' }, 10, 5],
  [{ x: 'fail' }, 5, 0],
  [{}, 7, 7],
])('after %j and a best score of %i, a part has %i points', (verdicts, best, points) => {
  expect(countLatestPoints(part, toRecord(verdicts), best)).toBe(points);
});

test('one failing scenario breaks a step, and all must pass to complete it', () => {
  const suite = ['x', 'y'].map((id) => ({ id, part, scenario: { steps: ['A1'] } }));
  const isDone = (verdicts: Readonly<Record<string, string>>): boolean | undefined => {
    const row = { id: 'x', steps: ['A1'], verdict: verdicts['x'] } as unknown as GradedScenario;
    const steps = listStepsToRecord(
      { lab, rows: [row] },
      suite as unknown as SuiteEntry[],
      (id) => verdicts[id],
    );
    return steps.find(({ step }) => step === 'A1')?.done;
  };
  expect(isDone({ x: 'fail', y: 'pass' })).toBe(false);
  expect(isDone({ x: 'pass', y: 'pass' })).toBe(true);
  expect([isDone({ x: 'pass' }), isDone({ x: 'pass', y: 'fail' })]).toEqual([undefined, undefined]);
});

test('a hint has a topic for every verdict but a pass', () => {
  const findTopic = (verdict: string, failure = {}, errors: string[] = []) => {
    const scenarios = [{ id: 'x', steps: ['B2'], verdict, failure }];
    return findReportTopic(lab, { scenarios, errors } as unknown as GradeReport);
  };
  expect(findTopic('pass')).toBeUndefined();
  for (const verdict of ['fail', 'vacuous', 'hung', 'nondeterministic'])
    expect(findTopic(verdict)).toMatchObject({ step: 'B2', scenario: 'x', verdict });
  expect(findTopic('not-started', { step: 'A1' })).toMatchObject({ step: 'A1' });
  expect(findTopic('broken', { text: 'no host' })?.opening[0]).toContain('no host');
  expect(findTopic('fail', {}, ['a.ts:1: oops'])).toMatchObject({ errors: ['a.ts:1: oops'] });
});

test('in PowerShell, the suggested command differs from the one that failed', () => {
  const taken = { npm_config_solution: 'true' };
  const quoted = "npm run grade lab1 '--' --solution";
  expect(() => readArgs('grade', ['lab1'], taken, 'win32')).toThrow(quoted);
  expect(() => readArgs('grade', ['lab1'], { ...taken, PSModulePath: 'x' }, 'linux')).toThrow(
    quoted,
  );
  // cmd.exe passes the quotes through.
  expect(() => readArgs('grade', ['lab1', "'--'"], taken, 'win32')).toThrow('lab1 -- --solution');
  expect(quoteDashes('See it:  npm run replay x -- --open')).toBe(
    'See it:  npm run replay x "--" --open',
  );
  expect(quoteDashes('git checkout abc -- file')).toBe('git checkout abc -- file');
});

test('bench parses the output of `times` from dash and bash', () => {
  expect(parseTimes('0m0.000000s 0m0.010000s\n1m2.500000s 0m0.500000s\n')).toBe(63);
  expect(parseTimes('0m0,001s 0m0,002s\n0m1,250s 0m0,250s\n')).toBe(1.5);
});
