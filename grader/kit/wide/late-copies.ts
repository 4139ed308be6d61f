/** Delivers stale duplicates of every kind of message. */
import type { Intervention, Millis } from '#harness';
import type { MomentOptions, RunFollower } from './run-follower.ts';
import { drawDuration } from './scales.ts';

export type LateCopyOptions = Omit<MomentOptions, 'after'> & {
  /** The range of delays for a copy. Defaults to between 5 ms and 1 minute. */
  readonly late?: readonly [Millis, Millis];
  /** The fraction of chosen messages that are delayed instead of copied. Defaults to 0. */
  readonly originals?: number;
  /** The maximum number of copies per run. Defaults to 200. */
  readonly max?: number;
};

export type LateCopies = {
  readonly count: number;
  /** Delivers `count` held messages now (by default, all of them), in random order. */
  release(count?: number): void;
};

/** Holds copies of each kind of message and delivers them later, or at `endAllFaults`. */
export function keepLateCopies(run: RunFollower, options: LateCopyOptions = {}): LateCopies {
  const { dice, story } = run;
  const { late: delays = [5, 60_000], originals = 0, max = 200 } = options;
  const { chance = (nth: number) => 3 / (nth + 3) } = options;
  const held = new Set<Intervention>();
  let count = 0;
  const deliver = (copy: Intervention): void => {
    if (held.delete(copy)) copy.release();
  };
  run.atEachKind({ ...options, chance, after: ['send'] }, ({ event }) => {
    if (event.type !== 'send' || count >= max) return;
    count++;
    // Observers run before interventions, so this filter still catches the current message.
    const match = { from: event.node, to: event.to, number: event.number };
    const copy = story.nemesis[dice.chance(originals) ? 'hold' : 'holdCopy'](match);
    held.add(copy);
    void story.sleep(drawDuration(dice, ...delays)).then(() => deliver(copy));
  });
  return {
    get count() {
      return count;
    },
    release: (limit = Infinity) =>
      dice
        .shuffled([...held])
        .slice(0, limit)
        .forEach(deliver),
  };
}
