/**
 * Grades each lab's solution and one mutant end to end. `npm test programs` grades all programs.
 */
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { finishGrade, grade, solutionEntry, type SuitePool } from '../../../engine/parent/grade.ts';
import { createReplayTask } from '../../../engine/parent/explain/recheck-failures.ts';
import { mutantFolder } from '../../../course/paths.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import {
  parseSavedFailure,
  serializeSavedFailure,
} from '../../../practice/saved/failure-format.ts';
import { createSavedFailure } from '../../../practice/saved/saved-failures.ts';
import type { MutantDeclaration } from '../../../kit/mutant.ts';
import { LABS } from '../../../labs/index.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { openOneHost } from '../../support/open-one-host.ts';

describe.each(LABS)('$id', (lab) => {
  let pool: SuitePool;
  beforeAll(async () => {
    pool = await openOneHost(lab);
  });
  afterAll(() => pool.workers.end());

  test('the solution passes the first step', async () => {
    const target = { lab, part: lab.parts[0] ?? expect.unreachable(), step: 'A1' };
    const { rows } = await finishGrade(grade({ target, entry: solutionEntry(lab) }, pool));
    expect(new Set(rows.map(({ verdict }) => verdict))).toEqual(new Set(['pass']));
  });

  test('a wrong program breaks its rule, and so does the replay of its failure', async () => {
    const entry = path.join(
      mutantFolder(lab),
      fs.readdirSync(mutantFolder(lab)).toSorted()[0] ?? '',
    );
    const { declaration } = (await import(entry)) as { declaration: MutantDeclaration };
    const shrinkWith = await loadKit(lab.id);
    const options = { target: { lab }, entry, only: declaration.killers[0], shrinkWith };
    const row = (await finishGrade(grade(options, pool))).rows[0] ?? expect.unreachable();
    expect([row.score, row.failure?.violation?.rule]).toEqual([0, declaration.rule]);

    const saved = JSON.stringify(
      serializeSavedFailure(createSavedFailure(row, { lab, entry }) ?? expect.unreachable()),
    );
    const capsule = parseSavedFailure(saved, 'the failure', LABS);
    const program = (await openSubmission(lab, entry)).forScenario(row.id);
    expect(await pool.workers.run(program, createReplayTask(capsule, 1))).toMatchObject({
      result: { run: { digest: capsule.digest, violation: { rule: declaration.rule } } },
    });
  });
});
