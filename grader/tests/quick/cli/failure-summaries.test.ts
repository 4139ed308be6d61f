/** Tests the sentences about failures that a report doesn't explain, or that have gone. */
import { expect, test } from 'vitest';
import { describeLastFailure } from '../../../formats/text/describe-last-failure.ts';
import { describeStepSoFar } from '../../../formats/text/unexplained-lines.ts';

const createRow = (id, step, verdict, rule, text) => ({
  id,
  steps: [step],
  verdict,
  failure: { rule, text },
});
const PASS = createRow('easy', 'A2', 'pass');
const TODO = createRow('unwritten', 'A2', 'not-started');
const LATE = createRow('slow', 'A2', 'fail', 'in-time', 'Too late.');
const THROWN = createRow('slow', 'A2', 'fail', 'no-throw', 'Error:\nno');
const LATER = createRow('later', 'A3', 'fail', 'no-throw', 'x'.repeat(999));

test.each([
  [[PASS, LATE, LATER], '1 of 2 scenarios, and the first failure is in slow: Too late.'],
  [[LATE, THROWN], '0 of 2 scenarios, and the first failure is in slow: Error: no'],
  [[{ ...LATE, failure: undefined }], '0 of 1 scenario, and the first failure is in slow.'],
  [[PASS, TODO], '1 of 2 scenarios, because it reaches a todo.'],
  [[TODO, LATER], `0 of 1 scenario, and the first failure is in later (A3): ${'x'.repeat(199)}…`],
])('a short report counts the passes and quotes a failure (%#)', (rows, ending) => {
  expect(describeStepSoFar('A2', rows)).toBe(`So far, step A2 passes ${ending}`);
});

const toGraded = (row) => ({ ...row, failure: { violation: row.failure, trace: { run: {} } } });
const toReplay = (row) => row && { run: { verdict: row.verdict, violation: row.failure } };
const OTHER_ERROR = createRow('slow', 'A2', 'fail', 'no-throw', 'TypeError');

test.each([
  ['its run passes', LATE, PASS, LATE, 'now passes, but slow fails in a different run'],
  ['a hang has ended', createRow('slow', 'A2', 'hung'), undefined, LATE, 'instead of hung'],
  ['a different rule is broken', THROWN, LATE, LATE, 'in-time instead of no-throw'],
  ['a different error is thrown', THROWN, OTHER_ERROR, OTHER_ERROR, 'the same error'],
])('the last failure is gone if %s', (_, last, replayed, now, words) => {
  expect(describeLastFailure({ ...last, replay: toReplay(replayed) }, [toGraded(now)])).toContain(
    words,
  );
});

test.each([
  ['nothing has changed', THROWN, THROWN, THROWN],
  ['a new failure comes before it', LATE, LATE, THROWN],
  ["its run wasn't replayed", LATE, undefined, LATE],
  ["its scenario wasn't graded", LATE, PASS, LATER],
])("the last failure isn't called gone if %s", (_, last, replayed, now) => {
  expect(
    describeLastFailure({ ...last, replay: toReplay(replayed) }, [toGraded(now)]),
  ).toBeUndefined();
});
