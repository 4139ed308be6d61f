import { expect, test } from 'vitest';
import { drawUniform } from '#harness';
import { findSeedLimits } from '../../../engine/parent/scenarios/seed-limits.ts';
import type { TaskRunner } from '../../../engine/parent/pool/host-pool.ts';
import type { Seed } from '../../../engine/protocol/messages.ts';
import { sampleWitnesses } from '../../../tools/sample-witnesses.ts';
import { estimateMissChance, MAX_MISS_CHANCE } from '../../../tools/witness-odds.ts';
import { judgeOdds } from '../../../tools/witness-report.ts';

/** Samples a story with 8 default seeds and one witness, in a lab of 100 scenarios. */
async function estimate(
  isHit: (seed: Seed) => boolean,
  { events = 100, maxRuns = Infinity, rule = '', hasWitness = true } = {},
) {
  const hits: Record<string, number> = hasWitness ? { lost: 0 } : {};
  const sample = { runs: 0, events: 0, hits };
  const subject = { name: 'solution', scenario: 'story', submission: '' };
  const piece = { ...subject, sample, limits: findSeedLimits(8), maxChance: MAX_MISS_CHANCE / 100 };
  const run = async (_: unknown, { seeds }: { seeds: Seed[] }) => {
    const failures = rule ? [{ ...seeds[0], run: { violation: { rule } } }] : [];
    const witnessed = seeds.some(isHit) ? ['lost'] : [];
    return { kind: 'result', result: { failures, events, witnessed } };
  };
  const options = { salt: '', isOver: () => sample.runs >= maxRuns, keep() {} };
  const failed = await sampleWitnesses([piece], { jobs: 1, run } as unknown as TaskRunner, options);
  return { ...judgeOdds('solution', [piece]), runs: sample.runs, failed };
}

const hitAtRate =
  (rate: number) =>
  ({ seed }: Seed) =>
    drawUniform(seed, 'test', '', 0) < rate;

test('a small sample leaves doubt, and a large one gives the exact chance', () => {
  expect(1 / estimateMissChance(3, 3, 10)).toBeCloseTo(1001);
  expect(1 / estimateMissChance(5e8, 1e9, 16)).toBeCloseTo(2 ** 16, 1);
});

test('only a rare witness gets many runs', async () => {
  expect(await estimate(hitAtRate(1))).toMatchObject({ verdict: 'pass', runs: 3 });
  expect(await estimate(hitAtRate(0.05))).toMatchObject({ verdict: 'fail', runs: 200 });
});

test("hits on the first seed numbers aren't taken for the rate of all seeds", async () => {
  expect((await estimate(({ number }) => number <= 3)).verdict).toBe('fail');
});

test("seeds beyond the event budget don't count", async () => {
  expect((await estimate(hitAtRate(0.25))).verdict).toBe('pass');
  expect((await estimate(hitAtRate(0.25), { events: 400_000 })).verdict).toBe('fail');
});

test("an interrupted sample doesn't pass, and a violation can be replayed", async () => {
  expect((await estimate(hitAtRate(1), { maxRuns: 2 })).verdict).toBe('unfinished');
  const { failed } = await estimate(hitAtRate(1), { rule: 'one-vote' });
  expect(failed).toEqual([expect.stringMatching(/one-vote \(--seed \d+ --seed-key k\w+\)/)]);
});

test('a scenario without witnesses runs once, and counts as unfinished until it has', async () => {
  const plain = { hasWitness: false };
  expect(await estimate(hitAtRate(0), plain)).toMatchObject({ verdict: 'pass', runs: 1 });
  expect((await estimate(hitAtRate(0), { ...plain, maxRuns: 0 })).verdict).toBe('unfinished');
});
