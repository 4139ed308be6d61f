/** Tests that a program tolerates stale duplicates, by redelivering messages much later. */
import type { Intervention, Millis } from '#harness';
import type { MomentOptions, RunFollower } from './run-follower.ts';
import { drawDuration } from './scales.ts';

/** The inherited options select which sent messages to duplicate. */
export type LateCopyOptions = Omit<MomentOptions, 'after'> & {
  /** The minimum and maximum delay of a copy. Defaults to 5 ms and 1 minute. */
  readonly late?: readonly [Millis, Millis];
  /** The probability of delaying the original message instead of a copy. Defaults to 0. */
  readonly originals?: number;
  /** The maximum number of copies per run. Defaults to 200. */
  readonly max?: number;
};

export type LateCopies = {
  readonly count: number;
  /** Delivers `count` held messages now (by default, all of them), in random order. */
  release(count?: number): void;
};

/**
 * Duplicates a random sample of the messages of each type. Each copy is delivered after a random
 * delay, or when the scenario ends all faults. To create `run`, call `followRun(story)`.
 */
export function keepLateCopies(run: RunFollower, options: LateCopyOptions = {}): LateCopies {
  const { dice: random, story } = run;
  const { late: delayRange = [5, 60_000], originals: delayOriginalChance = 0, max = 200 } = options;
  const { chance = (nth: number) => 3 / (nth + 3) } = options;
  const held = new Set<Intervention>();
  const deliver = (copy: Intervention): void => {
    if (held.delete(copy)) copy.release();
  };
  // `count` isn't a getter, because V8 would then retain the whole run until a full GC.
  const copies = {
    count: 0,
    release: (limit = Infinity): void =>
      random
        .shuffled([...held])
        .slice(0, limit)
        .forEach(deliver),
  };
  run.atEachKind({ ...options, chance, after: ['send'] }, ({ event }) => {
    if (event.type !== 'send' || copies.count >= max) return;
    copies.count++;
    // This callback runs before the network applies filters, so a filter added now still matches
    // the message that is being sent.
    const match = { from: event.node, to: event.to, number: event.number };
    const copy = story.nemesis[random.chance(delayOriginalChance) ? 'hold' : 'holdCopy'](match);
    held.add(copy);
    void story.sleep(drawDuration(random, ...delayRange)).then(() => deliver(copy));
  });
  return copies;
}
