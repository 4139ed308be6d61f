import { expect, test } from 'vitest';
import { diagnoseMissedCoverage } from '../../../../engine/parent/score/missed-coverage.ts';
import type { GradedScenario } from '../../../../engine/parent/score/score.ts';

const row = (verdict: string, rest: object = {}): GradedScenario =>
  ({ verdict, score: verdict === 'pass' ? 1 : 0, ...rest }) as GradedScenario;

test('a rule that explains a vacuous scenario changes neither a score nor a digest', async () => {
  const failure = { violation: { rule: 'takes-snapshots' } };
  const breaks = async (): Promise<GradedScenario> => row('fail', { failure, digests: 'other' });
  const vacuous = row('vacuous', { digests: 'a b' });
  const explained = { failure: { ...failure, isFromDiagnosticRerun: true }, digests: 'a b' };
  expect(await diagnoseMissedCoverage(vacuous, breaks)).toEqual(row('fail', explained));
  expect(await diagnoseMissedCoverage(row('pass'), breaks)).toEqual(row('pass'));
  for (const verdict of ['pass', 'broken', 'hung'])
    expect(await diagnoseMissedCoverage(vacuous, async () => row(verdict))).toBe(vacuous);
});
