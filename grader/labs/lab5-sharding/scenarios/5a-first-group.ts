import { defineScenario, FIRST_CONFIG } from '#kit/lab5';

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'the only group owns every shard and cannot leave, and repeated changes do nothing.',
  note: '19-sharding#configurations',
  shape: 'story',
  finalCheck: { skip: 'it only calls pure functions' },
  witnesses: { last: 'the last group was told to leave' },
  async run(story) {
    story.startPlanner();
    const first = await story.plan(FIRST_CONFIG, { join: { g1: ['g1'] } });
    await story.plan(first, { leave: ['g1'] });
    story.witness('last');
    await story.plan(first, { leave: ['g2'] });
    await story.plan(first, { join: { g1: ['g1'] } });
    const both = await story.plan(first, { join: { g2: ['g2a', 'g2b', 'g2c'] } });
    await story.plan(both, { leave: ['g1', 'g2'] });
    await story.plan(both, { leave: ['g1'] });
    // g3 isn't in the map, as if another controller had already removed it.
    await story.plan(both, { leave: ['g2', 'g3'] });
    // g2 is already in the map and must keep its servers. Only g3 is added.
    await story.plan(both, { join: { g2: ['g2a'], g3: ['g3'] } });
  },
});
