/** Copies of earlier messages of every kind, which arrive when the nodes have moved on. */
import type { Intervention, Millis } from '#harness';
import type { MomentOptions, RunFollower } from './run-follower.ts';
import { drawDuration } from './scales.ts';

export type LateCopyOptions = Omit<MomentOptions, 'after'> & {
  /** A copy arrives by itself after a time between these; by default, from 5 ms to a minute. */
  readonly late?: readonly [Millis, Millis];
  /** The part of the chosen messages that are late themselves, without a copy; by default none. */
  readonly originals?: number;
  /** The most copies of one run; by default 200. */
  readonly max?: number;
};

export type LateCopies = {
  /** How many were kept so far. */
  readonly count: number;
  /** Delivers so many of the waiting copies now, in any order; by default all. */
  release(count?: number): void;
};

/** Keeps copies of messages of each kind. `endAllFaults` delivers those that still wait. */
export function keepLateCopies(run: RunFollower, options: LateCopyOptions = {}): LateCopies {
  const { dice, story } = run;
  const { late = [5, 60_000], originals = 0, max = 200 } = options;
  const { chance = (nth: number) => 3 / (nth + 3) } = options;
  const waiting = new Set<Intervention>();
  let count = 0;
  const deliver = (copy: Intervention): void => {
    if (waiting.delete(copy)) copy.release();
  };
  run.atEachKind({ ...options, chance, after: ['send'] }, ({ event }) => {
    if (event.type !== 'send' || count >= max) return;
    count++;
    // The network shows a message to its observers before it asks the interventions.
    const match = { from: event.node, to: event.to, number: event.number };
    const copy = story.nemesis[dice.chance(originals) ? 'hold' : 'holdCopy'](match);
    waiting.add(copy);
    void story.sleep(drawDuration(dice, ...late)).then(() => deliver(copy));
  });
  return {
    get count() {
      return count;
    },
    release: (some = Infinity) =>
      dice
        .shuffled([...waiting])
        .slice(0, some)
        .forEach(deliver),
  };
}
