import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { finishGrade, grade } from '../../../../engine/parent/grade.ts';
import { gradingFolder, solutionEntry } from '../../../../course/paths.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { openOneHost } from '../../../support/open-one-host.ts';

const RAFTS = path.join(gradingFolder(findLab('lab3')), 'variants');

test.each([
  ['lab4', 'parts-a-to-d/slowest'],
  ['lab4', 'parts-a-to-d/chattiest'],
  ['lab4', 'all-parts/four-designs'],
  ['lab5', 'parts-a-to-d/slowest'],
  ['lab5', 'parts-a-to-d/chattiest'],
])('the solution of %s passes on the %s Raft', async (labId, raft) => {
  const lab = findLab(labId);
  const pool = await openOneHost(lab);
  onTestFinished(() => pool.workers.end());
  const base = path.join(RAFTS, `${raft}.ts`);
  const options = { target: { lab }, entry: solutionEntry(lab), base };
  const { rows } = await finishGrade(grade({ ...options, seeds: 1 }, pool));
  expect(rows).toHaveLength(pool.suite.length);
  // A single seed may miss a coverage condition, so retry any failures with the default seeds.
  const only = rows.filter(({ verdict }) => verdict !== 'pass').map(({ id }) => id);
  if (only.length === 0) return;
  const again = await finishGrade(grade({ ...options, only }, pool));
  const failed = again.rows.filter(({ verdict }) => verdict !== 'pass');
  expect(failed.map(({ id, failure }) => [id, failure?.violation ?? failure?.text])).toEqual([]);
});

test.each([
  ['3c-acknowledged', 'soak7'], // Three split votes in a row.
  ['3b-chase', 'soak13'], // No fault outlasts an election timeout.
  ['3a-partitions', 'soak18'],
])('the slowest Raft passes %s with the unlucky seed key %s', async (only, seedKey) => {
  const [target, entry] = [{ lab: findLab('lab3') }, path.join(RAFTS, 'parts-a-to-d/slowest.ts')];
  const { rows } = await finishGrade(grade({ target, entry, only, seedKey, jobs: 1 }));
  expect(rows.map(({ verdict }) => verdict)).toEqual(['pass']);
});

test("a group that checks ownership on arrival isn't restarted without a snapshot", async () => {
  const lab = findLab('lab5');
  const entry = path.join(gradingFolder(lab), 'variants/parts-a-to-c/chattiest.ts');
  const options = { target: { lab }, entry, base: 'solution', only: '5b-groups-of-three', jobs: 1 };
  const { rows } = await finishGrade(grade({ ...options, seed: 77, seedKey: 'k256315d98953a62a' }));
  expect(rows.map(({ verdict }) => verdict)).toEqual(['pass']);
});
