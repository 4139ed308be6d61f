/** The parts of a Lab 7 run that vary by seed, in scenarios with `variesSetup`. */
import { createDice } from '#harness';
import type { Key, Text } from '../../../../labs/lab7-project/types.ts';
import { copyMessages } from '../../../kit/copy-messages.ts';
import { isDisturbance } from '../../../kit/disturbances.ts';
import { AWKWARD_KEYS, drawText, OVER_10, seedNumber } from '../../../kit/wide/index.ts';
import type { ProjectStory } from './project-story.ts';

/** True on one seed in every `period`. */
const isOneSeedIn = (story: ProjectStory, aspect: string, period: number): boolean =>
  story.vary(aspect, [false, ...Array.from({ length: period - 1 }, (_, i) => i === period - 2)]);

export const varyServerCount = (story: ProjectStory): number => story.vary('servers', [3, 4, 5]);

/**
 * Whether this seed makes extra writes before the first fault. Scenarios cycle through their plots
 * by seed, so the period is prime to avoid always picking the same plot.
 */
const hasBacklog = (story: ProjectStory): boolean =>
  story.variesSetup && seedNumber(story) % (story.mayInject('restart') ? 17 : 37) === 11;

/**
 * Returns extra key-value pairs to write before the first fault. The scenario almost never
 * overwrites these keys, so the final check notices if one is lost. Steps with restarts use
 * edge-case strings, to test the program's disk format.
 */
export function varyBacklog(story: ProjectStory): (readonly [Key, Text])[] {
  if (!hasBacklog(story)) return [];
  const dice = createDice(story.seed, 'backlog');
  const firstKey = seedNumber(story) % 2 === 0 ? '__proto__' : '';
  return Array.from({ length: dice.pick([2, 2, OVER_10]) }, (_, i) =>
    story.mayInject('restart') && i < 2
      ? [i === 0 ? firstKey : dice.pick(AWKWARD_KEYS), drawText(dice)]
      : [i === 0 ? 'oldest' : 'old', `b${i}`],
  );
}

/** On some seeds, duplicates random messages. The final check delivers the duplicates. */
export function varyLateCopies(story: ProjectStory): void {
  if (!story.hasFinalCheck || !story.mayInject('loss') || !isOneSeedIn(story, 'late copies', 7))
    return;
  const dice = createDice(story.seed, 'late copies');
  // Don't duplicate messages during a calm period. That would count as a fault and cancel the
  // deadlines of pending calls.
  let isCalm = false;
  story.world.observe((event) => {
    isCalm = event.type === 'calm' || (isCalm && !isDisturbance(event, ['cut', 'recovery']));
  });
  story.deliverLateCopies = copyMessages(story, () => !isCalm && dice.chance(0.2));
}

/**
 * Whether the final check kills or disconnects a minority, so that a bare majority has to answer.
 * This happens on half of the seeds, if the program claims `death` and the step injects deaths or
 * partitions.
 */
export const endsWithBareMajority = (story: ProjectStory): boolean =>
  story.hasFinalCheck &&
  story.isClaimed('death') &&
  (story.mayInject('death') || story.mayInject('partition')) &&
  isOneSeedIn(story, 'bare majority', 2);

/**
 * Whether to stop the swarm at a random moment, so that a bare majority has to finish the pending
 * calls during the final check.
 */
export const endsAbruptly = (story: ProjectStory): boolean =>
  endsWithBareMajority(story) && isOneSeedIn(story, 'abrupt end', 2);

/**
 * Whether to run the longer final check, which calls every server and reads back its own write. The
 * short one may call only three servers. Most runs have only about ten calls, so using the longer
 * check on every seed would slow grading noticeably.
 */
export const endsThoroughly = (story: ProjectStory): boolean =>
  story.vary('thorough end', [true, false, false, false]);

export const endsOnSlowNetwork = (story: ProjectStory): boolean =>
  isOneSeedIn(story, 'slow network', 7);

/** After this many calls the program may have saved a snapshot, so restart it to test recovery. */
const LONG_RUN = 50;

/** Whether the final check restarts all servers, and reads every key a second time. */
export const endsWithRestart = (story: ProjectStory): boolean =>
  story.variesSetup &&
  story.mayInject('restart') &&
  (story.callCount > LONG_RUN || hasBacklog(story));
