import { expect, test } from 'vitest';
import { reliableLink, type Script, type ScriptStep } from '#harness';
import type { ShrinkTask } from '../../../../engine/protocol/messages.ts';
import type { TaskOutcome } from '../../../../engine/protocol/task-outcome.ts';
import { shrinkInHost } from '../../../../engine/parent/explain/shrink-in-host.ts';
import { shrinkScript, type ShrinkOptions } from '../../../../engine/host/shrink/shrink.ts';
import { COST_PER_PROGRESS } from '../../../../engine/protocol/shrinking.ts';

const CALLS = 256;
const violation = { rule: 'at-most-once', text: '', node: '', at: CALLS, proof: [] };
const steps = Array.from({ length: CALLS }, (_, at): ScriptStep => {
  return { at, after: 0, action: { do: 'invoke', node: 'c1', method: 'call', args: [] } };
});
const script: Script = {
  seed: 'ends',
  network: reliableLink,
  disk: { latency: 1, bandwidth: 1e9 },
  limits: { time: 1e6, events: 1e6 },
  steps,
  fired: [],
  fates: [],
};

/**
 * Shrinks a fake run, which fails as long as it contains every call that `isNeeded` selects. Each
 * call costs 20 events.
 */
async function search(isNeeded: (call: number) => boolean, options?: ShrinkOptions) {
  const needed = steps.filter(({ at }) => isNeeded(at));
  const run = async (candidate: Script) => {
    const left = new Set(candidate.steps.map(({ at }) => at));
    const events = 20 * left.size;
    const outcome = { verdict: 'fail', witnessed: [], digest: '', at: CALLS, events } as const;
    const isFailing = needed.every(({ at }) => left.has(at));
    return { run: { ...outcome, ...(isFailing && { violation }) }, cost: events };
  };
  const { script: short, end, runs } = await shrinkScript(script, violation, run, options);
  return { calls: short.steps.length, end, runs };
}

test('a long run shrinks to the few calls that it needs', async () => {
  const found = await search((call) => [3, 100, 255].includes(call));
  expect(found).toMatchObject({ calls: 3, end: 'minimal' });
});

test('a search that stops improving ends early with its best result', async () => {
  const { calls, end, runs } = await search((call) => call >= 128);
  expect({ calls, end }).toEqual({ calls: 128, end: 'no-gain' });
  // Trying to remove each call in turn would take 128 runs.
  expect(runs).toBeLessThan(50);
});

test("a candidate can't run many more events than the original", async () => {
  const limits: number[] = [];
  await shrinkScript(script, violation, async (candidate) => {
    const isWhole = candidate.steps.length === CALLS;
    if (!isWhole) limits.push(candidate.limits.events);
    const run = { verdict: 'fail', witnessed: [], digest: '', at: CALLS, events: 1000 } as const;
    return { run: { ...run, ...(isWhole && { violation }) }, cost: 10_000 };
  });
  expect(new Set(limits)).toEqual(new Set([7000]));
});

test('a search that hits its limit keeps the best run so far', async () => {
  // The budget allows four runs: two with all calls, one with no calls, and one with half.
  const found = await search((call) => call === 255, { maxCost: 12_000 });
  expect(found).toMatchObject({ calls: 128, end: 'aborted' });
});

test('after a hang, the search is repeated up to the point that it reached', async () => {
  const limits: (number | undefined)[] = [];
  const result = { run: { violation } };
  const found = await shrinkInHost({ violation } as unknown as ShrinkTask, async ({ maxCost }) => {
    limits.push(maxCost);
    const outcome = maxCost === undefined ? { kind: 'hung', done: 7 } : { kind: 'result', result };
    return outcome as TaskOutcome<ShrinkTask>;
  });
  expect(limits).toEqual([undefined, 7 * COST_PER_PROGRESS]);
  expect(found).toBe(result);
});

test.each([
  [steps[0].action, true],
  [{ do: 'forge', from: 'c1', to: 'bank', message: { id: 'c1-0.73/1' }, after: 0 }, false],
])('other seeds are tried only if no message is forged: %j', async (action, isReseeded) => {
  const whole = { ...script, steps: [{ ...steps[0], action }, ...steps.slice(1, 5)] };
  const seeds = new Set();
  await shrinkScript(whole, violation, async (candidate) => {
    seeds.add(candidate.seed);
    const run = { verdict: 'fail', witnessed: [], digest: '', at: CALLS, events: 10 } as const;
    return { run: { ...run, ...(candidate.steps.length === 5 && { violation }) }, cost: 10 };
  });
  expect(seeds.size > 1).toBe(isReseeded);
});
