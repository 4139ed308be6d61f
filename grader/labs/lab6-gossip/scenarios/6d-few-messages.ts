import { defineScenario, DISTANT_LINK, limitCosts, runLoad } from '#kit/lab6';

export default defineScenario({
  steps: ['D2'],
  points: 7,
  title: 'an add reaches all 25 replicas quickly, with few messages and bytes.',
  note: '25-gossip#batching-and-overlay-networks',
  shape: 'story',
  witnesses: { timed: 'the delays of adds were measured' },
  seeds: 2,
  network: DISTANT_LINK,
  extraRules: ['within-budget', 'visible-soon'],
  ...limitCosts(
    { messages: 15, bytes: 30_000, median: 1200, longest: 2500 },
    { messages: 8.8, bytes: 6185, median: 340, longest: 381 },
  ),
  async run(story) {
    const { median } = await runLoad(story);
    story.witness('timed', median !== undefined);
  },
});
