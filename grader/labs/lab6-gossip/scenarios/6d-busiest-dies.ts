import { defineScenario, DISTANT_LINK, limitCosts, runLoad } from '#kit/lab6';

export default defineScenario({
  steps: ['D2'],
  points: 5,
  title: 'adds still spread, with few messages, after the busiest of 25 replicas has crashed.',
  note: '25-gossip#batching-and-overlay-networks',
  shape: 'story',
  witnesses: { timed: 'the delays of adds were measured' },
  seeds: 2,
  network: DISTANT_LINK,
  extraRules: ['within-budget', 'visible-soon'],
  ...limitCosts({ messages: 15, longest: 15_000 }, { messages: 5.6, longest: 3203 }),
  async run(story) {
    const { median } = await runLoad(story, { crashesBusiest: true });
    story.witness('timed', median !== undefined);
  },
});
