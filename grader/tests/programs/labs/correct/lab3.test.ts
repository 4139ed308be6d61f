import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { finishGrade, grade } from '../../../../engine/parent/grade.ts';
import { gradingFolder } from '../../../../course/paths.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { openKeepingHost } from '../../../support/open-one-host.ts';
import { describeFailure } from '../describe-failure.ts';
import { VARIANT_SEEDS } from './plan-seeds.ts';
import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab3', [
  ['3b-slow-rejection', 'alternates/loops/index.ts'],
  ['3c-election-limit', 'mutants/a44-needs-a-spare-vote.ts'],
  ['3d-time-limits', 'mutants/b39-ignores-late-refusals.ts'],
  ['3d-same-term-tail', 'variants/parts-a-to-d/choice-sends-unsent-entries.ts'],
  ['3e-late-candidate', '../../tests/support/odd-programs/pre-vote-clears-the-vote.ts'],
  ['3e-deposed-in-transfer', '../../tests/support/odd-programs/transfer-survives-deposition.ts'],
  ['3e-time-limits', 'mutants/e3-impatient-reader.ts'],
  ['3e-members-limits', 'mutants/e4-needs-a-fast-reply.ts'],
]);

test('before E1 and E2, reads pass every scenario of E3 except 3e-swarm', async () => {
  const lab = findLab('lab3');
  const pool = await openKeepingHost(lab);
  onTestFinished(() => pool.workers.end());
  const target = { lab, part: lab.parts.at(-1), step: 'E3' };
  const entry = path.join(gradingFolder(lab), 'variants/reads-first.ts');
  const options = { target, entry, seeds: VARIANT_SEEDS, showsOneRun: true };
  const { rows } = await finishGrade(grade(options, pool));
  expect(rows.length).toBeGreaterThan(1);
  expect(rows.flatMap(describeFailure)).toMatchObject([{ id: '3e-swarm' }]);
});
