import path from 'node:path';
import { expect, test } from 'vitest';
import { exploreScenario } from '../../../practice/debug/explore-scenario.ts';
import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { mutantFolder, solutionEntry } from '../../../course/paths.ts';
import { replayScenario } from '../../../practice/debug/replay.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { createSeed } from '../../../engine/protocol/seeds.ts';

const lab = findLab('lab3');

test('grading explores a short story, and reports any violation as a normal failure', async () => {
  const kit = await loadKit(lab.id);
  const entry = path.join(mutantFolder(lab), 'a35-gives-a-vote-back.ts');
  const only = '3a-one-vote';
  const { rows } = await finishGrade(grade({ target: { lab }, entry, only, shrinkWith: kit }));
  const [{ verdict, seeds, failure } = fail()] = rows;
  expect([verdict, seeds.ran, failure?.violation?.rule]).toEqual(['fail', 1, 'one-vote']);
  expect(failure?.shrunkRun?.run.violation?.rule).toBe('one-vote');

  const seed = { number: 1, seed: createSeed(only, 1) };
  const replayed = await replayScenario(only, seed, { lab, entry });
  expect(replayed.trace?.run.digest).toBe(failure?.trace?.run.digest);
  expect(replayed.row.failure?.violation).toEqual(failure?.violation);
});

const fail = (): never => {
  throw new Error('nothing was graded');
};

test('exploration adds the crash that exposes an unsaved vote', async () => {
  const entry = path.join(mutantFolder(lab), 'rp-01-vote-is-not-saved.ts');
  const { doesPass, failure } = await exploreScenario('3a-one-vote', {
    lab,
    kit: await loadKit(lab.id),
    entry,
  });
  expect(doesPass).toBe(true);
  expect(failure?.failure?.violation?.rule).toBe('one-vote');
  const kinds = failure?.failure?.shrunkRun?.faults.left.map(({ kind }) => kind);
  expect(kinds?.toSorted()).toEqual(['crash', 'forged', 'forged']);
  expect(failure?.failure?.savedPath).toBe('.grades/explored/3a-one-vote.json');
});

test('the solution passes with every plan of at most two faults', async () => {
  const found = await exploreScenario('3b-gap', {
    lab,
    kit: await loadKit(lab.id),
    entry: solutionEntry(lab),
  });
  expect(found).toEqual({ doesPass: true, faultCount: 38, faultsPerPlan: 2, planCount: 741 });
});
