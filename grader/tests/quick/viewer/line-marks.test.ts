import { expect, test } from 'vitest';
import type { Turn } from '../../../engine/protocol/recording.ts';
import { listLineMarks } from '../../../viewer/run/line-marks.ts';

const FILES = ['labs/lab3-raft/raft.ts', 'labs/lab4-kv/replica.ts', 'labs/lab4-kv/server.ts'];

test("the editor opens at an effect's innermost stack frame within the graded lab", () => {
  const functions = FILES.map((file) => ({ name: 'f', file, first: 1, lines: ['f();'] }));
  const stack = FILES.map((_, funcIndex) => ({ funcIndex, line: 1 }));
  const effect = { event: 'e', type: 'save', at: 0, verb: 'saved', text: '', stack, calls: [] };
  const turns: Turn[] = [{ node: 'n1', at: 0, visits: [], effects: [effect] }];
  const recording = { functions, sites: [], turns, completeFrom: 0, waits: [], isStuck: false };
  const row = {
    turns,
    effects: [effect],
    waitingNodes: [],
    earlier: [],
  };
  const findFirst = (lab: string) => listLineMarks(recording, row, lab)[0]?.file;
  expect(['lab3', 'lab4'].map(findFirst)).toEqual(FILES.slice(0, 2));
});

test("a variable's change isn't credited to one of several lines that wrote it", () => {
  const functions = [{ name: 'f', file: FILES[0], first: 1, lines: ['v = null;', 'v = "n3";'] }];
  const recording = { functions, sites: [], turns: [], waits: [] };
  const leaf = (label: string) => ({ kind: 'leaf', label, children: new Map() });
  const label = (...numbers: number[]): string[] => {
    const lines = numbers.map((line) => ({ funcIndex: 0, line }));
    const followed = [{ path: 'v', before: leaf('"n4"'), after: leaf('"n3"'), lines }];
    const row = { turns: [], effects: [], waitingNodes: [], earlier: [], followed };
    return listLineMarks(recording, row, 'lab3').map(({ values }) => values);
  };
  expect(label(2)).toEqual(['v: "n4" → "n3"']);
  expect(label(1, 2)[0]).toBe('one of 2 lines that together changed v: "n4" → "n3"');
});
