import { expect, test } from 'vitest';
import type { Grade } from '../../../../engine/parent/score/grade-result.ts';
import { judgeScenario } from '../../../../engine/parent/score/score.ts';
import { hideScenarios } from '../../../../engine/parent/score/hide-scenarios.ts';
import { lab7 } from '../../../../labs/lab7-project/lab.ts';
import { defineWorld } from '../../../../labs/lab7-project/story/index.ts';

test('a hidden row has only known fields, and only faults that the manifest lists', () => {
  const run = { verdict: 'not-started', step: 'A4', unclaimed: ['SECRET', 'death', 'restart'] };
  const result = { ran: 1, passed: 0, failures: [{ run, number: 1, seed: 'SECRET' }] };
  const scenario = defineWorld('register', 'death', { points: 1 });
  const entry = { id: '7a-death', part: lab7.parts[0], scenario };
  const row = judgeScenario(
    entry as never,
    [],
    true,
    { kind: 'result', result } as never,
    () => [],
  );
  const rows = [{ ...row, fieldOfTomorrow: 'SECRET' }];
  const grade = { rows, parts: [{ rows }] } as unknown as Grade;
  const shown = hideScenarios(grade, { manifest: { shows: 'claim', showsFor: {} } });
  expect(shown.rows).toMatchObject([{ id: '7a-death', unclaimed: { faults: ['death'] } }]);
  expect(JSON.stringify(shown)).not.toContain('SECRET');
});
