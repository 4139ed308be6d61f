/** Part A: table-driven tests, and a scenario to use as a template. Run `npm run open lab5a`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab5';
import { describe, expect, test } from 'vitest';
import { balanced, nextConfig } from './balance.ts';
import type { Change, Config } from './types.ts';

/** Parses the owners of shards 0 to 7 from digits such as `11122230`, where 0 means no owner. */
const toOwners = (text: string): Config['shards'] =>
  [...text].map((digit) => (digit === '0' ? null : `g${digit}`));
const toGroups = (text: string): string[] => [...text].map((digit) => `g${digit}`);

describe('balanced', () => {
  // Columns: title, old owners, new shard counts (largest first), number of moves, groups.
  test.each([
    ['the first group gets every shard', '00000000', '8', 8, '1'],
    ['a group joins', '11112222', '3 3 2', 2, '123'],
    ['a group leaves', '11122233', '4 4', 3, '13'],
    ['nothing has changed', '11122233', '3 3 2', 0, '123'],
    ['the groups with the most shards keep them', '11222333', '3 3 2', 0, '123'],
    ['the old map is unbalanced', '11111122', '3 3 2', 3, '123'],
    ['there are more groups than shards', '12345678', '1 1 1 1 1 1 1 1 0', 0, '123456789'],
  ])('%s: %s → %s, %i moves', (_what, before, counts, moves, groups) => {
    const after = balanced(toOwners(before), toGroups(groups));
    const countOf = (group: string): number => after.filter((owner) => owner === group).length;
    const sorted = toGroups(groups)
      .map(countOf)
      .toSorted((a, b) => b - a);
    expect(sorted.join(' ')).toBe(counts);
    expect(after.filter((owner, shard) => owner !== toOwners(before)[shard])).toHaveLength(moves);
  });
});

describe('nextConfig', () => {
  const groups = { g1: ['g1'], g2: ['g2'] };
  const config: Config = { num: 4, shards: toOwners('11112222'), groups };

  test('a move reassigns one shard without rebalancing', () => {
    const shards = toOwners('21112222');
    expect(nextConfig(config, { move: 0, to: 'g2' })).toEqual({ num: 5, shards, groups });
  });

  test.each<[string, Change]>([
    ['a move to the current owner', { move: 0, to: 'g1' }],
    ['a move to a group that is not in the map', { move: 0, to: 'g9' }],
    ['joining a group that is already in the map', { join: { g1: ['g1a', 'g1b', 'g1c'] } }],
    ['removing a group that is not in the map', { leave: ['g9'] }],
    ['removing every group', { leave: ['g1', 'g2'] }],
  ])('%s changes nothing', (_what, change) => {
    expect(nextConfig(config, change)).toEqual(config);
  });
});

const twoControllers = defineScenario({
  steps: ['A3'],
  points: 0,
  title: 'two controllers add two groups concurrently.',
  note: '19-sharding#write-once-configurations',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startCluster({ groups: 2, controllers: 2, areStandIns: true });
    await Promise.all([story.join(['g1'], 'k1'), story.join(['g2'], 'k2')]);
  },
});

test('A3: two controllers add two groups concurrently', async () => {
  const { run, timeline } = await runScenario(twoControllers, { lab: 'lab5' });
  expect(run.verdict, timeline()).toBe('pass');
});
