/** Another base gets the full time limit, unless the same loop is known to hang there. */
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { finishGrade, grade, openLabPool } from '../../../../engine/parent/grade.ts';
import { HANG_TIMEOUT_MS } from '../../../../engine/protocol/limits.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { writeProgram } from '../../../../tools/answers/program-folders.ts';
import { editSources } from '../../../../tools/edit-source.ts';
import { readExtensibleProgram } from '../../../support/extensible-program.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

const lab = findLab('lab4');
const pool = await openLabPool(lab, 1);
afterAll(() => pool.workers.end());

const TWO_SCENARIOS = ['4a-first-writes', '4a-asked-follower'];

/**
 * Grades a store that runs `code` when server n1 gets its first request. There, `isOnOwnRaft` is
 * true unless the store runs on the reference, and `spin(n)` loops n times.
 */
async function gradeStore(code: string, only = TWO_SCENARIOS) {
  const { lab3 } = readExtensibleProgram('a leader hint');
  const { lab4 } = readExtensibleProgram();
  const submit = `let hasRun = false;
  function spin(count) {
    let sum = 0;
    for (let i = 0; i < count; i++) sum = (sum * 31 + i) % 1000003;
    trimmedAt += sum < 0 ? 1 : 0;
  }
  function runOnce() {
    if (hasRun || env.id !== 'n1') return;
    hasRun = true;
    const isOnOwnRaft = 'leader' in raft.status();
    ${code}
  }
  return {
    async submit(body) {
      runOnce();`;
  const store = editSources(lab4, /return \{\s+async submit\(body\) \{/, submit);
  const top = createTestFolder('repeated-hangs-');
  writeProgram(findLab('lab3'), path.join(top, 'lab3-raft'), new Map(Object.entries(lab3)));
  writeProgram(lab, path.join(top, lab.folder), new Map(Object.entries(store)));

  const fullWaits = [];
  const run = async (program, task) => {
    const outcome = await pool.workers.run(program, task);
    if (outcome.exceeded?.limit === HANG_TIMEOUT_MS) fullWaits.push(program.base ?? 'own');
    return outcome;
  };
  const options = {
    target: { lab },
    entry: path.join(top, lab.folder, 'index.ts'),
    only,
    seeds: 1,
  };
  const { rows } = await finishGrade(grade(options, { ...pool, runner: { jobs: 1, run } }));
  return { results: rows.map(({ verdict, base = 'own' }) => `${verdict} on ${base}`), fullWaits };
}

test('a loop that hangs everywhere is waited for only once on the reference', async () => {
  const { results, fullWaits } = await gradeStore('spin(Infinity);');
  expect(results).toEqual(['hung on own', 'hung on own']);
  expect(fullWaits).toEqual(['own', 'solution', 'own']);
});

test("a store that loops only on its own Raft keeps the reference's points", async () => {
  const { results } = await gradeStore('while (isOnOwnRaft && !raft.status().isLeader);');
  expect(results).toEqual(['pass on solution', 'pass on solution']);
});

// This takes about half a second, and much longer under a guard.
const SLOW = 4e7;

test.each([
  ['the same loop', `spin(isOnOwnRaft ? Infinity : ${SLOW});`],
  ['a different loop', `while (isOnOwnRaft);\nspin(${SLOW});`],
])("a slow event on the reference isn't a hang, in %s", async (_, code) => {
  expect((await gradeStore(code)).results).toEqual(['pass on solution', 'pass on solution']);
});
