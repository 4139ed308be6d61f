import { expect, test } from 'vitest';
import { explainNotGraded } from '../../../../engine/parent/score/not-graded.ts';

const REQUIRED = { part: { id: 'A' } };
const CHALLENGE = { part: { id: 'E', challenge: true } };

test.each([
  ['an unfinished challenge', 'E', 'budget', [REQUIRED, CHALLENGE], false],
  ['an unfinished challenge that is graded alone', 'E', 'budget', [CHALLENGE], true],
  ['an unfinished required part', 'A', 'budget', [REQUIRED, CHALLENGE], true],
  ["an error in a challenge's tests", 'E', undefined, [REQUIRED, CHALLENGE], true],
])('whether %s withholds the grade', (_, part, interruptedBy, parts, isWithheld) => {
  const rows = [{ part, verdict: 'broken', failure: { interruptedBy } }];
  expect(explainNotGraded({ rows, parts }) !== undefined).toBe(isWithheld);
});
