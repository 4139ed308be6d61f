import { defineScenario, drawAnyChange, FIRST_CONFIG } from '#kit/lab5';
import { drawCount } from '#kit/wide';

/** Objects and `sort` put these names into different orders, and some are parts of others. */
const GROUPS = ['g1', 'g2', 'g3', 'g10', 'g11', 'G1', 'g', '0', '9', '10', 'g 1'];

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'a move moves one shard and nothing else.',
  note: '19-sharding#the-map',
  shape: 'story',
  witnesses: { uneven: 'a move has upset the balance' },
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
  },
});
