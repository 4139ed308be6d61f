import { defineScenario, FIRST_CONFIG } from '#kit/lab5';

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'the only group in the map owns every shard and cannot leave.',
  note: '19-sharding#the-map',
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
    // Somebody else was faster, and has taken g3 out of the map.
    await story.plan(both, { leave: ['g2', 'g3'] });
    // g2 stays as it is, and g3 comes.
    await story.plan(both, { join: { g2: ['g2a'], g3: ['g3'] } });
  },
});
