import { expect, test } from 'vitest';
import { findMissingSteps } from '../../../engine/programs/dependency-labs.ts';
import { findLab } from '../../../labs/run-scenario.ts';

/** Lists the missing steps of a bundle that consists of one student file. */
function listMissing(code: string): string[] {
  const sources = ['labs/lab3-raft/raft.ts'];
  const map = JSON.stringify({ version: 3, names: [], sources, mappings: 'AAAA' });
  const bundle = { code, map, inputs: sources, replaced: [], missing: [] };
  return findMissingSteps(findLab('lab3'), bundle).map(({ step }) => step);
}

test.each([
  'class Raft { // TODO readIndex\n propose() {} }',
  'raft = { /* readIndex() {}, */ propose() {} }',
  'note = ["no readIndex yet", `readIndex ${x}`, /readIndex/]',
  'env.trace("readIndex"); throw new Error("readIndex")',
  'const note = "readIndex"; send({ kind: "readIndex" }); if (m.kind === "readIndex");',
  'const readIndex = log.length; raft.readIndex?.()',
  'class Raft { readIndex; state = { readIndex: 0 } }',
  'class Raft { commit = 0; status() { return { readIndex: this.commit } } }',
  'const readIndex = log.length; reads.push({ readIndex })',
  'raft = { readIndex: void 0 }; raft.readIndex = undefined',
])('a mention of a function does not implement it: %s', (code) => {
  expect(listMissing(code)).toEqual(['E3']);
});

test.each([
  'class Raft { async readIndex() {} }',
  'class Raft { "readIndex" = () => {} }',
  'raft = { url: "//", quote: /"/, readIndex }',
  'raft = { [`readIndex`]: read }',
  'raft.readIndex ??= read',
  'raft["readIndex"] = read',
  'stats = { read: 0 }; function read() {} raft = { readIndex: read }',
  'function readIndex() {}',
  'var readIndex = () => {}',
  'const KEY = "readIndex"; raft = { [KEY]: read }',
  'const KEYS = { read: "readIndex" }; raft[KEYS.read] = read',
  'Object.defineProperty(raft, "readIndex", { value })',
  'Object.fromEntries([["readIndex", read]])',
  'new Proxy(raft, { get: (_, key) => key === "readIndex" ? read : raft[key] })',
])('a function can be defined in any style: %s', (code) => {
  expect(listMissing(code)).toEqual([]);
});

test.each([
  ['(0, harness.todo)("A1")', ['A1', 'E3']],
  [`/* (0, harness.todo)("A1") */ 'todo)("A2")'`, ['E3']],
  ['/(/; (0, harness.todo)("A1")', ['A1', 'E3']],
])('finds the todo calls in %s', (code, steps) => {
  expect(listMissing(code)).toEqual(steps);
});
