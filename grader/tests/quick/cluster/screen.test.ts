import { expect, test } from 'vitest';
import { screenLines } from '../../../cli/commands/cluster/cluster-screen.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { cluster } from '../../../labs/lab5-sharding/cluster.ts';

const style = createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' });
const MAP = 'Map 1234: g1 has shards 0 1 2 3, g2 has 4 5 6 7. Spare: g3. Changing...';
const rows = [...cluster.planNodes(cluster.defaultServers).keys()].map((node) => {
  return {
    key: '1',
    node,
    state: 'follower',
    life: 1,
    memory: 1e8,
    facts: { term: '12' },
    isCutOff: false,
  };
});
const state = { rows, status: '', pinned: new Map(Object.entries({ port: 'Port', map: MAP })) };
const keys = ['j join', 'q quit'];

test("Lab 5's nodes, map and keys fit 80 × 24, however much is said", () => {
  const sentences = ['first', 'long '.repeat(100), 'two lines '.repeat(12), 'last'];
  for (const count of [0, 1, 2, 3, 4]) {
    const lines = screenLines(state, { sentences: sentences.slice(0, count), keys }, style, 23);
    expect(lines.length).toBeLessThanOrEqual(23);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
    expect(lines[14]).toContain('c1');
    expect(lines).toEqual(expect.arrayContaining([MAP, ...keys]));
    if (count > 0) expect(lines.at(-3)).toContain(sentences[count - 1].slice(0, 3));
  }
});

test('a shorter terminal still shows the map', () => {
  const lines = screenLines(state, { sentences: ['said'], keys }, style, 10);
  expect([lines.length, ...lines.slice(-4)]).toEqual([10, MAP, 'said', ...keys]);
});

test('nodes that are cut off stay marked, and no value is cut short to make room', () => {
  const facts = { term: '12', 'last index': '1', applied: '1', 'log length': '1', calls: '1' };
  const marked = rows.map((row, i) => ({ ...row, state: 'candidate', facts, isCutOff: i === 1 }));
  const texts = { sentences: ['a', 'b', 'c', 'd'], keys };
  const lines = screenLines({ ...state, rows: marked }, texts, style, 23);
  expect(lines.filter((line) => line.includes('cut off'))).toEqual([
    ' 1  g1b   candidate, cut off    12           1        1           1      1',
  ]);
});
