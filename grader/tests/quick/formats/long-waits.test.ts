import { expect, test } from 'vitest';
import { findLongWaits } from '../../../engine/parent/evidence/long-waits.ts';
import { longWaitLines } from '../../../formats/text/long-wait-lines.ts';
import { countRows } from '../../../formats/text/row-budget.ts';
import { screenReportLines } from '../../../formats/text/screen-report.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { createLongFailure } from '../../support/long-failure.ts';

const styleOf = (columns: number) =>
  createStyle({ env: {}, tty: false, columns, platform: 'linux' });

/** Returns the waits of a stall of n1 at 5000 ms. Line 1 is in an earlier lab. */
function find(waits: [node: string, line: number, at: number, open?: number][], facts = {}) {
  const functions = [1, 2, 3, 4, 5].map((first) => ({
    name: 'f',
    file: 'a.ts',
    first,
    lines: ['await x;'],
    ...(first === 1 && { isInDependency: true }),
  }));
  const recording = {
    functions,
    sites: functions.map(({ first }, funcIndex) => ({ funcIndex, line: first, kind: 'wait' })),
    turns: [],
    waits: waits.map(([node, line, at, open = 1]) => ({ node, site: line - 1, at, open })),
    isStuck: true,
    ...facts,
  };
  const violation = { node: 'n1', at: 5000, proof: [{ node: 'n2', at: 0 }] };
  return findLongWaits(recording, violation).map(({ node, line }) => `${node}:${line}`);
}

test('a wait counts only in a stall, and if it is still pending after over a second', () => {
  expect(find([['n1', 2, 3999]])).toEqual(['n1:2']);
  expect(find([['n1', 2, 4000]])).toEqual([]);
  expect(find([['n1', 2, 0, 0]])).toEqual([]);
  expect(find([['n1', 2, 0]], { isStuck: false })).toEqual([]);
});

test("three lines are named, once each: the blamed node's first, and the oldest first", () => {
  const waits = [
    ['n2', 2, 0],
    ['n2', 4, 1],
    ['n2', 5, 2],
    ['n1', 2, 20],
    ['n1', 3, 10],
  ];
  expect(find(waits)).toEqual(['n1:3', 'n1:2', 'n2:4']);
});

test("an earlier lab's waits come last, unless the rule is from that lab", () => {
  const waits = [
    ['n1', 1, 0],
    ['n1', 2, 10],
  ];
  expect(find(waits)).toEqual(['n1:2', 'n1:1']);
  expect(find(waits, { blamesDependency: true })).toEqual(['n1:1', 'n1:2']);
});

const WAIT = {
  node: 'n1',
  file: 'labs/lab5-sharding/controller.ts',
  line: 120,
  source: "if (this.isStill('leader', term)) await this.send(peer, progress);",
  tasks: 47,
  duration: 4526.6,
};

test.each([80, 100])('in %i columns, a wait has one row with its await and place', (columns) => {
  const lines = longWaitLines([WAIT], styleOf(columns));
  expect(countRows(lines, columns)).toBe(1);
  expect(lines[0]).toMatch(/up to 4526 ms on n1 \(47 tasks\): … await .* controller\.ts:120$/);
});

test('the waits take their rows from the code', async () => {
  const sizes = { words: 3, events: 4, lines: 12, frames: 0, faults: 2, errors: 0 };
  const finished = await createLongFailure(sizes);
  const kit = await loadKit('lab1');
  const before = screenReportLines(finished, kit, styleOf(100));
  for (const { failure } of finished.result.rows) failure.longWaits = [WAIT, WAIT, WAIT];
  const after = screenReportLines(finished, kit, styleOf(100));

  expect(after.filter((line) => line.includes('Pending'))).toHaveLength(3);
  expect(after).toHaveLength(before.length);
  const omitCode = (lines) => lines.filter((line) => !/«|function\d|Pending/.test(line));
  expect(omitCode(after)).toEqual(omitCode(before));
});
