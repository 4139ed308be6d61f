import { expect, test } from 'vitest';
import { renderTimeline, type Plain, type TraceEvent } from '#harness';
import { labels } from '../../../labs/lab3-raft/story/labels.ts';

const start: TraceEvent = { at: 0, type: 'start', node: 'n1', life: 1 };
const probe = (name: string, data: Plain): TraceEvent => ({
  at: 1,
  type: 'probe',
  node: 'n1',
  life: 1,
  name,
  data,
});
const durable = (cells: Readonly<Record<string, Plain>>): TraceEvent => ({
  at: 2,
  type: 'durable',
  node: 'n1',
  life: 1,
  save: 0,
  cells,
});

const drawn = (...events: readonly TraceEvent[]): string =>
  renderTimeline([start, ...events], { width: 100, ...labels });

test('a probe is drawn only if the lab has a label for it', () => {
  expect(drawn(probe('apply', { index: 3, command: 'x3' }))).toContain('applies 3: x3');
  expect(drawn(probe('servers', ['n1']))).toBe(drawn());
});

test('a Lab 3 save is labeled with the resulting disk contents', () => {
  const entries = ['x3', 'x4'].map((command) => ({ term: 2, command }));
  const log = { lastIncludedIndex: 2, lastIncludedTerm: 1, entries };
  expect(drawn(durable({ log, votedFor: null, currentTerm: 4 }))).toContain(
    'saved term 4, vote none, log (2) x3/t2 x4/t2',
  );
  const long = { ...log, entries: [...entries, ...entries, ...entries] };
  expect(drawn(durable({ log: long }))).toContain('log (2) …4 x3/t2');
  expect(drawn(durable({ log: { ...long, lastIncludedIndex: 0 } }))).toContain('log …2 x3/t2');
});

test.each<Plain>([null, 7, {}, { entries: 'none' }, { entries: [null] }, { entries: [{}] }])(
  'a log cell that is %j is drawn, too',
  (log) => {
    expect(drawn(durable({ log, snapshot: log }))).toContain('■ saved');
  },
);

test('a save shows the numbers of a short list, and only the growth of other lists', () => {
  const saves = [
    { seen: [0, 1], items: ['a'] },
    { seen: [2, 1], long: [1, 2, 3, 4, 5, 6] },
  ];
  const text = renderTimeline([start, ...saves.map(durable)], { width: 100 });
  expect(text).toContain('items +1, seen [0, 1]');
  expect(text).toContain('long +6, seen [0, 1]→[2, 1]');
});

test('the end of a fault is named even if its beginning is not in the trace', () => {
  const text = 'cut n1';
  expect(drawn({ at: 5, type: 'fault', id: 'f1', text, phase: 'end', nodes: ['n1'] })).toMatch(
    /┗ over:[\s│]+cut[\s│]+n1/,
  );
});
