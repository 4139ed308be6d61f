import { expect, test } from 'vitest';
import { drawTimeline } from '../../../../cli/commands/replay/replay-lines.ts';
import { runWithFittingTrace } from '../../../../engine/parent/explain/run-with-fitting-trace.ts';

test.each([
  ['too-long', 5000, [200_000, 2000], 'result'],
  ['too-long', 0, [200_000, 2000, 100], 'hung'],
  ['memory', 5000, [200_000], 'hung'],
])('a host that reports %s above %i events is asked for %j', async (kind, limit, sizes, end) => {
  const asked = [];
  const run = async (_, { tailSize }) => {
    asked.push(tailSize);
    return tailSize > limit ? { kind: 'hung', exceeded: { kind } } : { kind: 'result' };
  };
  const outcome = await runWithFittingTrace({ run }, {}, { tailSize: 200_000 });
  expect([asked, outcome.kind]).toEqual([sizes, end]);
});

test("a replay says that its trace is truncated, and doesn't count the events in a gap", () => {
  const tail = Array.from({ length: 1000 }, (_, at) => ({
    type: 'send',
    node: 'a',
    to: 'b',
    id: at,
    message: at,
    at,
  }));
  const render = (eventCount: number): string => {
    const completeFrom = eventCount > tail.length ? 1000 : undefined;
    const trace = { tail, eventCount, completeFrom, run: { violation: { at: 999 }, stretch: {} } };
    return drawTimeline(trace, {}, {}, 'list', { labels: {} }, { width: 100 }).lines.join('\n');
  };
  expect(render(1000)).toMatch(/^\W+\d+ events/);
  expect(render(5000).match(/.*\d+ events/g)).toEqual([expect.stringContaining('1000 of 5000')]);
});
