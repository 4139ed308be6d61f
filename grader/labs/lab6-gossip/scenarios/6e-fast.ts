import { defineScenario, DISTANT_LINK, limitCosts, runLoad } from '#kit/lab6';

export default defineScenario({
  steps: ['E1'],
  points: 10,
  title: 'adds reach all 25 replicas within the tightest limits on delay, messages and bytes.',
  note: '25-gossip#batching-and-overlay-networks',
  shape: 'story',
  witnesses: { timed: 'the delays of adds were measured' },
  seeds: 2,
  network: DISTANT_LINK,
  extraRules: ['within-budget', 'visible-soon'],
  ...limitCosts(
    { messages: 10, bytes: 30_000, median: 400, longest: 600 },
    { messages: 8.8, bytes: 6199, median: 321, longest: 380 },
  ),
  async run(story) {
    const { median } = await runLoad(story);
    story.witness('timed', median !== undefined);
  },
});
