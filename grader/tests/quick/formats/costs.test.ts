import { describe, expect, test } from 'vitest';
import type { PartScore, GradedScenario } from '../../../engine/parent/score/score.ts';
import { FORMATS } from '../../../formats/index.ts';
import { costLines } from '../../../formats/text/cost-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { keepWorst, listCosts, roundCost, type Measurements } from '../../../kit/costs.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { renderCostPlot } from '../../../site/cost-plot.ts';
import { sampleReport } from './sample-report.ts';
import { Gradescope } from '../../support/formats/schemas.ts';

const COSTS = {
  messages: { title: 'messages per write', limit: 15, reference: 8.1 },
  median: { title: 'median delay', unit: 'ms', limit: 1200, reference: 301 },
};

function createRow(id: string, verdict: 'pass' | 'fail', measured: Measurements) {
  const [sample] = sampleReport.scenarios;
  return { ...sample, id, verdict, costs: listCosts(COSTS, measured) } as Omit<
    GradedScenario,
    'failure'
  >;
}
const cheap = createRow('6d-cheap', 'pass', { median: 640, messages: 9.23 });
const dear = createRow('6d-dear', 'fail', { messages: 15.001, undeclared: 1 });

test('a cost comes from the worst seed, and is never rounded down to its limit', () => {
  expect(keepWorst({ a: 1, b: 5 }, undefined, { a: 3 })).toEqual({ a: 3, b: 5 });
  expect([15, 15.001, 0.1 + 0.2, 99.91, 600.2, 0].map(roundCost)).toEqual([
    15, 15.1, 0.3, 100, 601, 0,
  ]);
});

describe('the table of costs', () => {
  const style = createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' });
  const parts = [
    { part: findLab('lab6').parts[3], rows: [cheap, dear], score: 0, of: 4 } as PartScore,
  ];

  test('has the best of each cost, and marks what is above its limit', () => {
    const earlier = [
      { messages: 7, median: 900 },
      { messages: 9.3, median: 640 },
    ];
    expect(costLines(parts, new Map([['6d-cheap', earlier]]), style)).toEqual([
      'Costs (worst seed)       now  limit  your best  reference',
      '  6d-cheap',
      '    messages per write   9.3     15          7        8.1',
      '    median delay (ms)    640  1,200        640        301',
      '  6d-dear',
      '  ✗ messages per write  15.1     15                   8.1',
    ]);
  });

  test('omits the "your best" column for someone else’s program', () => {
    expect(costLines(parts, undefined, style)[0]).toMatch(/now +limit +reference$/);
  });
});

test('costs with known protocols have a row for each program, with its claims', () => {
  const style = createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' });
  const known = (cheapest: number) => [
    { protocol: 'ABD', part: 'A', unclaimed: [], value: 16 },
    { protocol: 'primary-backup', part: 'C', unclaimed: ['death', 'restart'], value: cheapest },
  ];
  const declared = {
    messages: { title: 'messages per call', reference: 9, known: known(4.6) },
    delay: { title: 'mean delay', unit: 'ms', reference: 9, known: known(40) },
  };
  const row = { ...cheap, part: 'C', costs: listCosts(declared, { messages: 7, delay: 1200 }) };
  const parts = [{ part: findLab('lab7').parts[2], rows: [row], score: 0, of: 2 } as PartScore];
  expect(costLines(parts, undefined, style)).toEqual([
    'Costs, by part      messages per call  mean delay (ms)  claims',
    '  A ABD                            16               16  all faults',
    '  C yours                           7            1,200  see your claim.survives',
    '  C primary-backup                4.6               40  all but death, restart',
  ]);

  const [{ part }] = parts;
  const skipped = { ...cheap, part: 'C', costs: [], unclaimed: { faults: ['death'] } };
  const rows = [row, ...part.scenarios.slice(1).map(() => skipped)];
  expect(costLines([{ part, rows }], undefined, style)[2]).toMatch(/1,200 {2}all but death$/);
});

test("Gradescope's leaderboard has the costs of passes, smallest first", () => {
  const readLeaderboard = (scenarios: typeof sampleReport.scenarios) => {
    const text = FORMATS.gradescope(
      { ...sampleReport, scenarios },
      { env: {}, started: 0, ended: 1 },
    );
    return Gradescope.parse(JSON.parse(text)).leaderboard;
  };
  expect(readLeaderboard([cheap, dear])).toEqual([
    { name: '6d-cheap: messages per write', value: 9.3, order: 'asc' },
    { name: '6d-cheap: median delay (ms)', value: 640, order: 'asc' },
  ]);
  expect(readLeaderboard([dear])).toBeUndefined();
});

test('a program at both limits is plotted at the corner of the allowed region', () => {
  const own = [[3, 100] as const, [15, 1200] as const];
  const { text } = renderCostPlot({
    scenario: '6d-cheap',
    x: COSTS.messages,
    y: COSTS.median,
    own,
  });
  const [, top, right] = /class="allowed" d="M\d+ (\d+)H(\d+)/.exec(text) ?? [];
  expect(text).toContain(`class="latest" cx="${right}" cy="${top}"`);
  expect(text.match(/<circle/g)).toHaveLength(3);
  expect(text).toContain('passing version: messages per write 15, median delay (ms) 1,200.');
});
