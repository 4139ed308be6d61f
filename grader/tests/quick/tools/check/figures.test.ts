import { expect, test } from 'vitest';
import { checkFigures } from '../../../../tools/check/figures.ts';
import { checkLinks, parsePages } from '../../../../tools/check/links.ts';
import { formatProblem } from '../../../../tools/problem.ts';
import type { FileTree } from '../../../../tools/check/tree.ts';
import { drawCapacity } from '../../../../tools/figures/charts.ts';
import { treeOf } from './tree-of.ts';

const FILE = 'notes/figures/capacity.svg';
const writeRun = (answered: number): string =>
  `150 users come.\n\n  users/s   answered/s\n       20         20.6\n      150   ${answered}\n`;

const check = (tree: FileTree, run: string, fix = false): string[] =>
  checkFigures(tree, parsePages(tree), { capacity: drawCapacity(run) }, fix).map(formatProblem);

test('a chart is stale after its data changes, until it is regenerated', () => {
  const tree = treeOf({ [FILE]: '' });
  expect(check(tree, writeRun(7.2), true)).toEqual([]);
  expect(check(tree, writeRun(7.2))).toEqual([]);
  expect(check(tree, writeRun(7.4))).toEqual([expect.stringContaining(`${FILE} is not what`)]);
});

test('a chart rejects out-of-range or missing data', () => {
  expect(() => drawCapacity(writeRun(500))).toThrow('150, 500 is outside the chart');
  expect(() => drawCapacity('users/s   served\n20   20')).toThrow('no column "answered/s"');
});

test('reports missing figures, figures without a source, and missing alt text', () => {
  const tree = treeOf({
    'notes/figures/old.svg': '',
    'notes/a.md': '![A chart.](figures/capacity.svg)\n\n![](figures/old.svg)\n',
  });
  expect(check(tree, writeRun(7.2))).toEqual([
    expect.stringContaining(`${FILE} is not what`),
    expect.stringContaining('notes/figures/old.svg has no source'),
    expect.stringContaining('notes/a.md:3 has an image without a text alternative'),
  ]);
  expect(checkLinks(tree).map(formatProblem)).toEqual([expect.stringContaining(`no ${FILE}`)]);
});
