import { defineScenario, drawAnyChange, FIRST_CONFIG, type ShardStory } from '#kit/lab5';
import { drawCount, OVER_256, OVER_1024 } from '#kit/wide';
import type { Config } from '../../../../labs/lab5-sharding/types.ts';

/**
 * Tricky group IDs. Some are prefixes of others, and sorting them gives a different order than
 * `Object.keys` does.
 */
const GROUPS = ['g1', 'g2', 'g3', 'g10', 'g11', 'G1', 'g', '0', '9', '10', 'g 1'];

async function planLargeMap(story: ShardStory, config: Config): Promise<void> {
  const groups = Array.from({ length: OVER_256 }, (_, i) => `h${i}`);
  const join = Object.fromEntries(groups.map((group) => [group, [group]]));
  const large = await story.plan({ ...config, num: OVER_1024 }, { join });
  await story.plan(large, { leave: [...GROUPS, ...groups.slice(0, -3)] });
}

const CASES = {
  manyGroups: { seeds: [2], every: 10, name: '260 groups join, and most of them leave' },
};

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'a move reassigns one shard, and no change moves more shards than necessary.',
  note: '19-sharding#configurations',
  shape: 'story',
  extraRules: ['few-moves'],
  finalCheck: { skip: 'it only calls pure functions' },
  cases: CASES,
  witnesses: { uneven: 'a move left the map unbalanced' },
  async run(story) {
    const { dice } = story;
    story.startPlanner();
    const join = { g1: ['g1'], g2: ['g2'], g3: ['g3'] };
    let config = await story.plan(FIRST_CONFIG, { join });
    for (let i = 0; i < 5; i++)
      config = await story.plan(config, { move: dice.integer(0, 7), to: 'g1' });
    story.witness('uneven', config.shards.filter((owner) => owner === 'g1').length > 3);
    await story.plan(config, { move: 0, to: 'g9' });
    await story.plan(config, { join: { g4: ['g4'] } });
    const servers = Object.fromEntries(GROUPS.map((group) => [group, [`${group}a`, `${group}b`]]));
    config = { ...config, num: drawCount(dice, 6, 120) };
    for (let i = 0; i < 40; i++) config = await story.plan(config, drawAnyChange(dice, servers));
    if (story.isCase(CASES.manyGroups)) await planLargeMap(story, config);
  },
});
