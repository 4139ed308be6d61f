/** The networks and banks on which the assignment promises an answer within four seconds. */
import { reliableLink, type LinkDials, type Millis } from '#harness';
import type { BankStory } from './bank-story.ts';

const MAX_LATENCY: Millis = 350;
/** The longest that a bank's `begin` may take. */
export const MAX_THINK: Millis = 500;

type Conditions = { readonly link: LinkDials; readonly think: Millis };

/** Picks a reliable link and a think time. Three seeds in four get one of the extremes. */
export function varyConditions(story: BankStory): Conditions {
  const { dice } = story;
  const steady = dice.between(1, MAX_LATENCY);
  const { min, max, think } = story.vary('conditions', [
    { min: MAX_LATENCY, max: MAX_LATENCY, think: MAX_THINK },
    { min: 0.5, max: MAX_LATENCY, think: MAX_THINK },
    { min: 0.5, max: 0.5, think: 0 },
    { min: steady, max: steady, think: dice.integer(0, MAX_THINK) },
  ]);
  return { link: { ...reliableLink, latency: { kind: 'uniform', min, max } }, think };
}
