import { expect, test } from 'vitest';
import { runWithFittingTrace } from '../../../engine/host/run-with-fitting-trace.ts';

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
