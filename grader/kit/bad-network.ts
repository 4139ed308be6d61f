import { reliableLink, type Dice, type LinkDials } from '#harness';

/** Picks random settings for a network that drops, duplicates, delays and reorders messages. */
export const drawBadNetwork = (dice: Dice): Partial<LinkDials> => ({
  loss: dice.between(0, 0.3),
  duplication: dice.between(0, 0.3),
  latency: { kind: 'exponential', min: dice.between(0, 10), mean: dice.between(1, 60) },
  reorder: { part: dice.between(0, 0.3), later: { kind: 'uniform', min: 200, max: 2200 } },
});

/** The slowest network that Lab 3 must work on: a round trip takes up to 100 ms. */
export const SLOW_NETWORK: LinkDials = {
  ...reliableLink,
  latency: { kind: 'uniform', min: 40, max: 49 },
};
