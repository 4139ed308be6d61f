import { expect, test } from 'vitest';
import { findMissingSteps } from '../../../../engine/parent/submission/dependency-labs.ts';
import { findLab } from '../../../../labs/run-scenario.ts';

/** Lists the missing steps of a bundle that consists of one student file. */
function listMissing(code: string): string[] {
  const sources = ['labs/lab3-raft/raft.ts'];
  const map = JSON.stringify({ version: 3, names: [], sources, mappings: 'AAAA' });
  const bundle = { code, map, inputs: sources, replaced: [], missing: [] };
  return findMissingSteps(findLab('lab3'), bundle).map(({ step }) => step);
}

test.each([
  ['(0, harness.todo)("A1")', ['A1', 'E3']],
  [`/* (0, harness.todo)("A1") */ 'todo)("A2")'`, ['E3']],
  ['/(/; (0, harness.todo)("A1")', ['A1', 'E3']],
])('finds the todo calls in %s', (code, steps) => {
  expect(listMissing(code)).toEqual(steps);
});
