import { expect, onTestFinished, test } from 'vitest';
import { finishGrade, grade } from '../../../../engine/parent/grade.ts';
import { sumScores } from '../../../../engine/parent/score/score.ts';
import { solutionEntry } from '../../../../course/paths.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { openKeepingHost } from '../../../support/open-one-host.ts';
import { describeFailure } from '../describe-failure.ts';
import { findDigestFile, formatDigests } from '../digests.ts';

/** Registers the test of a lab's solution, which records its digests. */
export function testSolution(labId: string): void {
  test('the solution scores all points, with the same digests on every machine', async () => {
    const lab = findLab(labId);
    const pool = await openKeepingHost(lab);
    onTestFinished(() => pool.workers.end());
    const entry = solutionEntry(lab);
    const { rows, parts } = await finishGrade(grade({ target: { lab }, entry }, pool));
    expect(rows.flatMap(describeFailure)).toEqual([]);
    expect(sumScores(parts)).toEqual({ score: 100, of: 100 });
    // Check the declared reference costs, since reports show them without running the solution.
    for (const { id, scenario } of pool.suite) {
      const stated = Object.entries(scenario.costs ?? {}).map(([name, one]) => [
        name,
        one.reference,
      ]);
      const costs = rows.find((row) => row.id === id)?.costs ?? [];
      expect
        .soft(stated, `the reference costs of ${id}`)
        .toEqual(costs.map(({ name, value }) => [name, value]));
    }
    // Digests may change with the course (regenerate them with `npm test -- --update`), but must
    // not depend on the machine or the Node version.
    await expect(formatDigests(rows)).toMatchFileSnapshot(findDigestFile(lab.id));
  });
}
